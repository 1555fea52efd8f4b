apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

# Set an existing namespace, and the image that you built from the Containerfile.
namespace: rvi
images:
  - name: rvi
    newName: registry.example.com/rvi
    newTag: "1"

resources:
  - access.yaml
  - network.yaml
  # Remove this line if you may not create cluster roles. The zones can then be unknown.
  - zones.yaml
  - hosts.yaml
  - client.yaml

# Uncomment the next three lines unless the cluster has three zones, one of them with two nodes.
# patches:
#   - {path: small-cluster.yaml, target: {kind: StatefulSet}}
#   - {path: small-cluster-client.yaml, target: {kind: Job}}

configMapGenerator:
  - name: rvi-run
    files:
      - run.yaml
    options:
      disableNameSuffixHash: true
