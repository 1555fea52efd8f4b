# What theory expects with one's own round trips, fsync times and failure rates; no cluster is started:
#   ./rvi predict benchmarks/src/main/resources/examples/predict.yaml --from LatencyByReplicas
# Units: us, ms, s, min, h, d, y; B, KiB, MiB, GiB. Keys that are left out are listed as assumed.
replicas: [1, 2, 3, 5, 7, 9]
min.insync.replicas: 1         # of ISR; or majority
ratePerSecond: 500
recordBytes: 1KiB
flush: group                   # none, group, each

clientRtt: 300us
# leaderService: 40us          # the leader's measured time for a record; it adds the highest rate
linkBytesPerSecond: 1GiB       # the leader's outgoing link
roundTrip:                     # leader and follower: a constant, median and sigma of a lognormal, or quantiles as below
  median: 500us
  sigma: 0.6
fsyncDelay:                    # linear between the quantiles
  {p0: 534us, p10: 594us, p50: 783us, p60: 1549us, p80: 1991us, p99: 2376us, p99.5: 9634us, p100: 15795us}

failureDetection: 600ms
election: 100ms                # from detection to the first acknowledgement
crashInterval: 720h            # between crashes of one node
mttf: 1000h                    # of failures that last
mttr: 1h
commonShare: 0.01              # share of failures that hit all nodes at once
commonMttr: 1h
zookeeperServers: 3            # shown on dedicated machines and co-located with the replicas
diskMttf: 438000h              # a yearly failure rate of 2 %
diskRepair: 6h
# pageCacheAge: 30s            # what a power loss takes without fsync

# Model only: any of these adds one row for each replica count. The sizes must fit every count, so try replicas: [5, 7].
# writeQuorum: 2               # a number, majority or auto
# electionQuorum: auto         # auto: the smallest that intersects the other quorum
# witnesses: 1                 # of the replicas; they vote, but cannot lead and keep no full copy
