# What a node needs to found the cluster and to vote.
# - In the first release with Confab, no pod is ready before all founders run: replicas and maxSurge must be at least founders.
# - Founders wait without a limit.
# - The emptyDir outlives a crashed container, but not the pod. An evicted voter hands its vote over, so it need not keep a machine alive.
# The patch has no comments: Kustomize would merge them into a Deployment in flow style, and fail to read its own result.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: Deployment, annotationSelector: "confab-container!=none"}
    patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: any}
      spec:
        strategy:
          rollingUpdate:
            maxSurge: 3
        template:
          metadata:
            annotations:
              cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: confab-data
          spec:
            containers:
              - name: confab-node
                env:
                  - {name: CONFAB_FOUNDERS, value: "3"}
                  - {name: CONFAB_DATA_DIRECTORY, value: /var/lib/confab}
                  - {name: CONFAB_BACKUPS, value: /mnt/shared/confab}
                  - {name: CONFAB_HISTORY_AGE, value: 400d}
                  - {name: CONFAB_LABELS_HOST, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}   # the voters spread over machines
                  - {name: CONFAB_READY_WITHIN, $patch: delete}
                volumeMounts:
                  - {name: confab-data, mountPath: /var/lib/confab}
                  - {name: confab-backups, mountPath: /mnt/shared/confab}
            volumes:
              - name: confab-data
                emptyDir: {}
              - name: confab-backups
                persistentVolumeClaim: {claimName: shop-confab-backups}
