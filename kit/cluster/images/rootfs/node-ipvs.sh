#!/bin/sh
# Prepares a node's network stack for `--proxy-mode ipvs`. node-init.sh calls it, with the same variables.
#
# IPVS sees only packets that the node would deliver to itself. Upstream therefore gives the node all addresses of all
# Services. Here, a load balancer has the addresses of other nodes, which this node must still reach. So kube-proxy marks
# the connections for IPVS with the bit 0x1000 (labs/06-kube-proxy/given/ipvs/rules.ts), and only these stay here.

set -e

ip route add local 0.0.0.0/0 dev lo src "$NODE_IP" table 100
# If IPVS chooses an endpoint with the node's own address, it does not route the packet again. So a packet that the node
# itself sends to a cluster IP must already be on its way to this node.
ip rule add pref 99 iif lo to "$SERVICE_CIDR" table 100
# A packet keeps its mark when IPVS sends it on. It then counts as one that the node itself sends.
ip rule add pref 100 iif lo table main
# Older versions of busybox take no mask, so the second rule is for packets that are also marked for masquerading.
ip rule add pref 101 fwmark 0x1000 table 100
ip rule add pref 102 fwmark 0x5000 table 100

# The table nat sees only the first packet of a connection, so the rule in mangle marks the later ones.
# The rules in nat do what NODE-MASQUERADE does for the host, because IPVS does not set the state DNAT.
iptables-restore --wait 10 --noflush <<RULES
*mangle
-A PREROUTING -m connmark --mark 0x1000/0x1000 -m conntrack --ctdir ORIGINAL -j MARK --set-xmark 0x1000/0x1000
COMMIT
*nat
-A POSTROUTING -d $GATEWAY/32 -m ipvs --ipvs -j MASQUERADE
-A POSTROUTING -s $GATEWAY/32 -m ipvs --ipvs -j MASQUERADE
COMMIT
RULES
