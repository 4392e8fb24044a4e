apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: shop-confab-api
spec:
  commonName: shop-confab-api
  dnsNames: [shop-confab-api.shop.svc]   # the host in the clients' URL; "shop" is the Kubernetes namespace of the nodes
  secretName: shop-confab-api-tls
  usages: [digital signature, server auth]
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
  issuerRef: {kind: Issuer, name: shop-confab}
