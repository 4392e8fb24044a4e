# The mounts have no subPath: they would never get a new client or a renewed certificate.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: Deployment, annotationSelector: "confab-container!=none"}
    patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: any}
      spec:
        template:
          metadata:
            labels: {confab-api: shop}
          spec:
            containers:
              - name: confab-node
                env:
                  - {name: CONFAB_HTTP_API_LISTEN, value: "0.0.0.0:7602"}
                  - {name: CONFAB_HTTP_API_CERTIFICATE, value: /etc/confab/api/tls.crt}
                  - {name: CONFAB_HTTP_API_KEY, value: /etc/confab/api/tls.key}
                  - {name: CONFAB_HTTP_API_CLIENTS_FILE, value: /etc/confab/clients/clients.txt}
                volumeMounts:
                  - {name: confab-api, mountPath: /etc/confab/api, readOnly: true}
                  - {name: confab-clients, mountPath: /etc/confab/clients, readOnly: true}
            volumes:
              - name: confab-api
                secret: {secretName: shop-confab-api-tls}
              - name: confab-clients
                secret: {secretName: shop-confab-clients}
  - target: {kind: Deployment, annotationSelector: "confab-container!=none"}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/ports/-, value: {name: confab-api, containerPort: 7602}}
