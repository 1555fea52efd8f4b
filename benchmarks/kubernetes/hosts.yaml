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
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "false"
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # Both rules are preferences, so that a small cluster can run too. rvi then marks the run.
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: rvi-host
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/part-of: rvi
      securityContext:
        runAsNonRoot: true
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
        # Add the storageClassName of the disks that you want to measure.
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 32Gi
