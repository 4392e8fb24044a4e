# nginx with its configuration from the cluster of deployment.yaml. See docs/guide/agent.md.
#
#   confab put prod/acme/edge nginx.conf --raw --file nginx.conf
#   kubectl create configmap edge-reload --from-file ../agent/reload-nginx
#   kubectl apply -f agent.yaml
#
# nginx is not root, so nginx.conf needs "listen 8080", and its logs and *_temp_path in a writable place such as /tmp.
# It must not set "pid": -g does that, so that no new file can hide nginx from the reload.
# The agent writes the file before nginx starts, so a new pod shows a pending restart until the agent has reloaded nginx once.
# The agent runs nginx for the check, so its image has both: add nginx to the Dockerfile beside this file.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: edge-confab
spec:
  commonName: edge
  secretName: edge-confab-tls
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA, rotationPolicy: Always}
  issuerRef: {kind: Issuer, name: shop-confab}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: edge-agent
data:
  agent.yaml: |
    confab:
      namespace: prod/acme/edge
      cluster: shop
      discovery: shop-confab:7600
      tls: {certificate: /etc/confab/tls/tls.crt, key: /etc/confab/tls/tls.key, authority: /etc/confab/tls/ca.crt}
      agent:
        files:
          - to: /run/edge/nginx.conf
            key: nginx.conf
            check: nginx -e stderr -t -c "$CONFAB_FILE" -g "daemon off; pid /run/edge/nginx.pid;"
            reload: sh /etc/confab/reload/reload-nginx /run/edge/nginx.pid
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: edge
spec:
  replicas: 3
  selector:
    matchLabels: {app: edge}
  template:
    metadata:
      labels: {app: edge, confab-cluster: shop}
    spec:
      shareProcessNamespace: true  # the reload signals nginx, and watches its workers
      enableServiceLinks: false    # a service named confab-* would set CONFAB_* variables
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000            # one user for both containers, so the file can stay private
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        - name: agent
          restartPolicy: Always    # a sidecar: nginx starts when the startup probe passes
          image: registry.example.com/confab-nginx:1.2.0
          command: [confab, agent, --config, /etc/confab/agent/agent.yaml]
          env:
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: CONFAB_LISTEN, value: "$(POD_IP):7600"}
            - {name: CONFAB_STATUS_PAGE, value: "0.0.0.0:7680"}
            - {name: CONFAB_JAVA_OPTS, value: "-Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"}   # as measured; see docs/guide/deploy.md#heap
          ports:
            - {name: confab, containerPort: 7600}
            - {name: confab-status, containerPort: 7680}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 50m, memory: 160Mi}   # with 10,000 short values: 128 MiB resident at the start, plus the recent commits
          startupProbe:            # passes once the file is written
            httpGet: {path: /ready, port: confab-status}
            periodSeconds: 2
            failureThreshold: 1800
          livenessProbe:
            httpGet: {path: /live, port: confab-status}
            timeoutSeconds: 5
          volumeMounts:
            - {name: files, mountPath: /run/edge}   # no subPath: a mounted file cannot be replaced
            - {name: options, mountPath: /etc/confab/agent, readOnly: true}
            - {name: reload, mountPath: /etc/confab/reload, readOnly: true}
            - {name: confab-tls, mountPath: /etc/confab/tls, readOnly: true}
      containers:
        - name: nginx
          image: registry.example.com/confab-nginx:1.2.0
          command: [nginx, -e, stderr, -c, /run/edge/nginx.conf, -g, "daemon off; pid /run/edge/nginx.pid;"]
          ports:
            - {name: http, containerPort: 8080}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: files, mountPath: /run/edge}
      volumes:
        - name: files
          emptyDir: {}
        - name: options
          configMap: {name: edge-agent}
        - name: reload
          configMap: {name: edge-reload}
        - name: confab-tls
          secret: {secretName: edge-confab-tls}
