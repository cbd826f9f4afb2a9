# Four validators. See doc/operations/containers.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - disruption-budget.yaml
  - services.yaml
  - statefulset.yaml
images:
  # Replace the new name and tag with those of the image that you have pushed.
  - name: localhost/bcai-gov
    newName: registry.example/bcai-gov
    newTag: 0.8.0
