# After the component voter or follower, in one application: its pods serve clients. See docs/guide/kubernetes.md.
# Create the Secret shop-confab-clients first: a pod does not start without it.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [certificate.yaml, service.yaml]
components: [../parts/rename, ../parts/api, ../parts/rename-back]
