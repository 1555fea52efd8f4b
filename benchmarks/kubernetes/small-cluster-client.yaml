# A patch for client.yaml that lets the client run on any node, even one without a zone.
- op: remove
  path: /spec/template/spec/affinity/podAffinity
