apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  replicas: 3
  selector:
    matchLabels: {app: orders}
  template:
    metadata:
      labels: {app: orders}
    spec:
      terminationGracePeriodSeconds: 60   # more than Spring's graceful shutdown plus close-within: a pod that is killed can abort a rollout
      enableServiceLinks: false    # a service named confab-* would set CONFAB_* variables, which Spring reads as options
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: orders
          image: registry.example.com/checkout:1   # runs examples/spring/target/checkout.jar
          env:
            - {name: SPRING_PROFILES_ACTIVE, value: kubernetes}   # reads prod/acme/orders
            - {name: SPRING_APPLICATION_NAME, value: orders}      # for --label application=orders
            - {name: CONFAB_CLIENT_URL, value: "https://shop-confab-api.shop.svc:7602"}
            - {name: CONFAB_CLIENT_TOKEN_FILE, value: /etc/confab/client/token}
            - {name: CONFAB_CLIENT_AUTHORITY, value: /etc/confab/client/ca.crt}
            - {name: CONFAB_CLIENT_ROLLOUTS, value: "true"}
            - {name: CONFAB_NODE, valueFrom: {fieldRef: {fieldPath: metadata.name}}}   # tools show the name of the pod
            - {name: CONFAB_DATA_DIRECTORY, value: /var/lib/confab}
          ports:
            - {name: http, containerPort: 8080}
          securityContext:         # with the pod's, what Pod Security "restricted" demands
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 250m, memory: 512Mi}   # pods without requests are the first to be evicted
          startupProbe:            # a client has no status page. The web server starts once it has its values
            httpGet: {path: /actuator/health/liveness, port: http}
            periodSeconds: 2
            failureThreshold: 150
          readinessProbe:          # stays ready while the URL does not answer
            httpGet: {path: /actuator/health/readiness, port: http}
            periodSeconds: 2
          livenessProbe:
            httpGet: {path: /actuator/health/liveness, port: http}
            timeoutSeconds: 5
          volumeMounts:
            - {name: confab-client, mountPath: /etc/confab/client, readOnly: true}   # no subPath: it would never get a new token
            - {name: confab-data, mountPath: /var/lib/confab}
      volumes:
        - name: confab-client
          secret: {secretName: orders-confab}
        - name: confab-data
          emptyDir: {}             # a container restarts in an outage too, and without candidates that crashed it
