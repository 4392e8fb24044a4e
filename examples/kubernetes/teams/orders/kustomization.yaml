# A team in a Kubernetes namespace of its own. Its pods are clients of applications/voters-with-api, and get only their own layers.
# They need the Secret orders-confab: see docs/guide/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: orders
resources: [deployment.yaml]
