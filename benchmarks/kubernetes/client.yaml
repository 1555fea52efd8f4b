# Runs rvi once. The pod then stays for a day, so that its results can be fetched.
apiVersion: batch/v1
kind: Job
metadata:
  name: rvi-client
spec:
  # A repetition would start over, and hide the first failure.
  backoffLimit: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: rvi-client
        app.kubernetes.io/part-of: rvi
        # A service mesh's proxies would be part of every latency.
        sidecar.istio.io/inject: "false"
        istio.io/dataplane-mode: none
      annotations:
        linkerd.io/inject: disabled
        kubectl.kubernetes.io/default-container: rvi
        cluster-autoscaler.kubernetes.io/safe-to-evict: "false"
        karpenter.sh/do-not-disrupt: "true"
    spec:
      restartPolicy: Never
      serviceAccountName: rvi-client
      # rvi reads variables that start with RVI_, which a Service's name could define.
      enableServiceLinks: false
      affinity:
        # The client joins a zone that already has its host, so it cannot take a zone's only node.
        # small-cluster-client.yaml removes this rule.
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: topology.kubernetes.io/zone
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: rvi-host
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
        # On OpenShift, which assigns its own group, delete the next line.
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        # If the hosts do not start, rvi names the cause, so this container never fails.
        - name: await-hosts
          image: rvi
          command:
            - sh
            - -c
            - kubectl wait pods -l app.kubernetes.io/name=rvi-host --for=condition=Ready --timeout=5m || true
          # A namespace with a quota refuses a pod unless every container declares its resources.
          resources:
            requests:
              cpu: 100m
              memory: 64Mi
            limits:
              memory: 4Gi
          securityContext: &restricted
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts: &mounts
            - name: work
              mountPath: /work
            - name: tmp
              mountPath: /tmp
            - name: config
              mountPath: /config
      containers:
        - name: rvi
          image: rvi
          # Whoever fetches the results takes the same lock, and so waits for the run to end.
          command: [flock, --no-fork, lock, rvi, run, -c, /config/run.yaml]
          resources:
            requests:
              cpu: "2"
              memory: 4Gi
            limits:
              memory: 4Gi
          securityContext: *restricted
          volumeMounts: *mounts
        # Serves the results, and any further rvi command.
        - name: shell
          image: rvi
          command: [sh, -c, "trap 'exit 0' TERM; sleep 86400 & wait"]
          # A run can be resumed here only under the memory limit with which it began.
          resources:
            requests:
              cpu: 100m
              memory: 64Mi
            limits:
              memory: 4Gi
          securityContext: *restricted
          volumeMounts: *mounts
      volumes:
        - name: work
          emptyDir: {}
        - name: tmp
          emptyDir: {}
        - name: config
          configMap:
            name: rvi-run
