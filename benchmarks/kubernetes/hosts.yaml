# The pods in which rvi starts its nodes, one for each replica.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rvi-host
spec:
  replicas: 3
  # rvi uses the pods' addresses, so this Service need not exist.
  serviceName: rvi-host
  podManagementPolicy: Parallel
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Delete
    whenScaled: Delete
  selector:
    matchLabels:
      app.kubernetes.io/name: rvi-host
  template:
    metadata:
      labels:
        app.kubernetes.io/name: rvi-host
        app.kubernetes.io/part-of: rvi
        # A service mesh's proxies would be part of every latency.
        sidecar.istio.io/inject: "false"
        istio.io/dataplane-mode: none
      annotations:
        linkerd.io/inject: disabled
        kubectl.kubernetes.io/default-container: host
        cluster-autoscaler.kubernetes.io/safe-to-evict: "false"
        karpenter.sh/do-not-disrupt: "true"
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The Cluster Autoscaler adds nodes only for required rules. small-cluster.yaml relaxes both.
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          minDomains: 3
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: rvi-host
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/part-of: rvi
      securityContext:
        runAsNonRoot: true
        # On OpenShift, which assigns its own group, delete the next line.
        fsGroup: 10001
        # Otherwise a remount would make rvi's private directory writable for the group.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: host
          image: rvi
          # There is no CPU limit, because throttling would show up as latency.
          resources:
            requests:
              cpu: "2"
              memory: 6Gi
            limits:
              memory: 6Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: work
              mountPath: /work
  volumeClaimTemplates:
    - metadata:
        name: work
      spec:
        # Add the storageClassName of the disks to measure. Without it, the cluster needs a default class.
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 32Gi
