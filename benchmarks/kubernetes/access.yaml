# The client may see the pods of this namespace, and run commands in the hosts only.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rvi-client
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: rvi-client
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [pods/exec]
    verbs: [create]
    # Add a name for each further replica of the StatefulSet.
    resourceNames: [rvi-host-0, rvi-host-1, rvi-host-2]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: rvi-client
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: rvi-client
subjects:
  - kind: ServiceAccount
    name: rvi-client
