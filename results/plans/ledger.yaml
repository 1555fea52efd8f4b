backend: [raft, isr, kafka]    # swap backends here
replicas: 3                    # a list, such as [3, 5], compares values
min.insync.replicas: 2
ratePerSecond: 200
recordBytes: 4KiB
roundTrip: 1.5ms               # between the zones, simulated
fsyncDelay: 2ms                # one flush of a simulated disk, like a cloud volume
p99: 10ms                      # the limit to meet
