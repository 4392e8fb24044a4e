# Only the cluster's own pods reach port 7600. The network plugin must support endPort.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop-confab
spec:
  podSelector:
    matchLabels: {confab-cluster: shop}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {confab-cluster: shop}
        - podSelector:             # a pod of the command line, which the service must not list
            matchLabels: {confab-command: shop}
      ports:
        - {protocol: TCP, port: 7600}
        - {protocol: UDP, port: 7600}   # with a cluster secret
    # A policy closes all ports of its pods, so this rule keeps the others open.
    # REMOVE IT if policies of your own select these pods: policies add up, and it would open what they close.
    - ports:
        - {protocol: TCP, port: 1, endPort: 7599}
        - {protocol: TCP, port: 7601, endPort: 65535}
        - {protocol: UDP, port: 1, endPort: 7599}
        - {protocol: UDP, port: 7601, endPort: 65535}
        - {protocol: SCTP}
