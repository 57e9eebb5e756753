/** The port of a node on which kube-proxy answers `/healthz` and `/livez`. Load balancers check a node's health there. */
export const HEALTHZ_PORT = 10_256
