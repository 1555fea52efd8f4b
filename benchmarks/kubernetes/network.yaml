# The servers take no password, so only rvi's own pods may connect to them.
# Outgoing traffic is not limited, because the client calls the API server.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rvi
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/part-of: rvi
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/part-of: rvi
        # To run rvi outside the cluster, uncomment the next line and enter your machine's address.
        # - ipBlock: {cidr: 10.0.0.5/32}
