# A pod's zone is a label of its node, and only a cluster role can grant access to nodes.
# These two names are cluster-wide, so a second namespace needs names of its own.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rvi-read-zones
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: rvi-read-zones
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: rvi-read-zones
subjects:
  - kind: ServiceAccount
    name: rvi-client
