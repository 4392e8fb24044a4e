apiVersion: apps/v1
kind: Deployment
metadata:
  name: voters
spec:
  replicas: 3
  minReadySeconds: 10              # a release that crashes soon after its start replaces no voter
  selector:
    matchLabels: {app: voters}
  template:
    metadata:
      labels: {app: voters}
    spec:
      terminationGracePeriodSeconds: 60   # more than close-within
      enableServiceLinks: false    # a service named confab-* would set CONFAB_* variables, which the node reads as options
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000              # lets that user write to the volumes
        fsGroupChangePolicy: OnRootMismatch   # or each mount lets the group read and write all files
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:   # one machine should not hold two voters. A required anti-affinity would leave no room for surge pods
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: voters}
          matchLabelKeys: [pod-template-hash]   # spreads each release by itself, since the old pods are about to go
      containers:
        - name: voters
          image: registry.example.com/confab:1.2.0   # see docs/guide/command-line.md#as-an-image
          args: [node]
          securityContext:         # with the pod's, what Pod Security "restricted" demands
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            readOnlyRootFilesystem: true
          resources:
            requests: {cpu: 250m, memory: 1Gi}   # pods without requests are the first to be evicted
            limits: {memory: 1Gi}   # the heap gets a quarter; the rest also serves commands run with kubectl exec
          readinessProbe:          # stays ready without a quorum
            httpGet: {path: "/ready?application=true", port: confab-status}
            periodSeconds: 2
          livenessProbe:           # independent of the cluster: a restart does not bring back a quorum
            httpGet: {path: /live, port: confab-status}
            timeoutSeconds: 5
      volumes:
        - name: confab-tls
          secret: {secretName: voters-confab-tls}
---
# When machines are drained, pods are left to take the votes.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: voters
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: voters}
