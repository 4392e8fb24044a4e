# The voters, which also serve the clients in teams/.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../voters]
components: [../../components/api]
