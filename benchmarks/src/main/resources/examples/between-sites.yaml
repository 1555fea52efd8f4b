# Links as between sites: which quantile of one follower each protocol waits for (claim C16).
#   ./rvi run -c benchmarks/src/main/resources/examples/between-sites.yaml
# Another lognormal delay or replicas: 3, 4 (claim C18) are worth a run of their own.
# About 70 min.
experiment: latency
replicas: 3
flush: none                       # the claims are about links alone, so no design waits for a disk
roundTrip: lognormal(20ms, 0.6)
ratePerSecond: 8                  # below 0.2 appends a mean round trip
duration: 380s                    # 3,040 appends: a p99 takes 2,990
saturation: 0ms
crashes: false
repetitions: 3
