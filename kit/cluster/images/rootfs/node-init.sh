#!/bin/sh
# A node's network stack. Runs at every start of the node container, because a stopped container loses its routes and rules.
#
#   NODE_IP       this node's address                       10.244.0.11
#   POD_CIDR      addresses of this node's pods             10.244.1.0/24
#   CLUSTER_CIDR  addresses of all pods and nodes           10.244.0.0/16
#   GATEWAY       the host, as seen from the bridge         10.244.0.1
#   KUBELET_PORT  where this node's kubelet listens there   20250
#   SERVICE_CIDR  the cluster IPs of all Services           10.96.0.0/16
#   PEERS         the other nodes, "pods via node" each     10.244.2.0/24@10.244.0.12 …
#   IPVS          set with --proxy-mode ipvs                1
#   NODE_IP6, SERVICE_CIDR6, PEERS6   the same for IPv6, in a dual-stack cluster

set -e
rm -f /run/node-ready

for peer in $PEERS; do
  ip route replace "${peer%@*}" via "${peer#*@}"
done

if [ -n "$NODE_IP6" ]; then
  for peer in $PEERS6; do
    ip -6 route replace "${peer%@*}" via "${peer#*@}"
  done
  # As NODE-REDIRECTS, NODE-CLUSTER-IPS and NODE-MASQUERADE below.
  ip6tables --wait -A OUTPUT -p icmpv6 --icmpv6-type redirect -j DROP
  ip6tables --wait -t mangle -A POSTROUTING -d "$SERVICE_CIDR6" -j DROP
  # The default route is not always the last one.
  host=$(ip -6 route | while read -r destination _ gateway _; do if [ "$destination" = default ]; then echo "$gateway"; fi; done)
  ip6tables --wait -t nat -A POSTROUTING -s "$host" -m conntrack --ctstate DNAT -j MASQUERADE
fi

# In chains of our own, so that nothing here gets in kube-proxy's way. One transaction: all of it or nothing.
iptables-restore --wait --noflush <<RULES
*nat
:NODE-KUBELET - [0:0]
:NODE-MASQUERADE - [0:0]
:NODE-HOST-PORTS - [0:0]
:NODE-HOST-PORTS-MASQ - [0:0]
-A PREROUTING -j NODE-KUBELET
-A OUTPUT -j NODE-KUBELET
-A PREROUTING -j NODE-HOST-PORTS
-A OUTPUT -j NODE-HOST-PORTS
-A POSTROUTING -j NODE-HOST-PORTS-MASQ
-A POSTROUTING -j NODE-MASQUERADE
-A NODE-KUBELET -d $NODE_IP/32 -p tcp -m tcp --dport 10250 -j DNAT --to-destination $GATEWAY:$KUBELET_PORT
-A NODE-MASQUERADE -d $GATEWAY/32 -m conntrack --ctstate DNAT -j MASQUERADE
-A NODE-MASQUERADE -s $GATEWAY/32 -m conntrack --ctstate DNAT -j MASQUERADE
-A NODE-MASQUERADE -s $POD_CIDR ! -d $CLUSTER_CIDR -j MASQUERADE
-A NODE-MASQUERADE -s $POD_CIDR -d ${GATEWAY%.*.*}.255.0/24 -j MASQUERADE
COMMIT
*filter
:NODE-REDIRECTS - [0:0]
-A OUTPUT -j NODE-REDIRECTS
-A NODE-REDIRECTS -p icmp -m icmp --icmp-type redirect -j DROP
COMMIT
*mangle
:NODE-CLUSTER-IPS - [0:0]
:NODE-TEST-POD - [0:0]
-A PREROUTING -j NODE-TEST-POD
-A POSTROUTING -j NODE-CLUSTER-IPS
-A NODE-CLUSTER-IPS -d $SERVICE_CIDR -j DROP
COMMIT
RULES
# NODE-KUBELET: the kubelet of this node runs on the host. NODE-MASQUERADE: the host would answer a pod directly, from an
# address that the pod never asked, so it must answer through this node; and so must the world beyond the cluster. The same holds
# for a pod that the host has asked at a node port: it has a way of its own to the host. A container that joins the
# network, with an address in x.y.255.0/24, would answer a pod directly, too.
# NODE-TEST-POD: the start counts the packets of its test pod there.
# NODE-HOST-PORTS: the kubelet writes its pods' host ports there.
# NODE-REDIRECTS: telling a pod to reach its neighbour directly would lead it past kube-proxy's rules. (The sysctl against
# that cannot be set from outside before the interface is there, nor from inside an unprivileged container.)
# NODE-CLUSTER-IPS: kube-proxy has replaced the destination of every packet for a Service. What is left belongs to none, and would
# leave by the default route, to whoever has this address outside.

if [ -n "$IPVS" ]; then /node-ipvs; fi

touch /run/node-ready
trap 'kill "$child"; exit 0' TERM INT
while :; do
  sleep 86400 &
  child=$!
  wait "$child"
done
