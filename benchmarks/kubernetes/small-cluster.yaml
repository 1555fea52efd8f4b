# A patch for hosts.yaml that lets pods share a zone or a node. rvi marks the run if they do.
- op: remove
  path: /spec/template/spec/topologySpreadConstraints/0/minDomains
- op: replace
  path: /spec/template/spec/topologySpreadConstraints/0/whenUnsatisfiable
  value: ScheduleAnyway
- op: replace
  path: /spec/template/spec/affinity/podAntiAffinity
  value:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              app.kubernetes.io/part-of: rvi
