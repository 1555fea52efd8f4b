# Links as within a data centre, 0.25 ms a round trip: what do two more replicas add to an append (claim C40)?
#   ./rvi run -c benchmarks/src/main/resources/examples/data-centre.yaml
#   ./rvi run -c benchmarks/src/main/resources/examples/data-centre.yaml -P linger=0ms
#   ./rvi run -c benchmarks/src/main/resources/examples/data-centre.yaml -P linger=0ms -P 'linkDelay=lognormal(250us, 0.6)'
# The claim's row compares three replicas with one; the report also has bytes on disk and between nodes.
# About 15 min.
experiment: latency
replicas: 1, 3
flush: none
linkDelay: 125us                  # each way
linger: 5ms                       # producers wait for company; 0ms: each append goes alone
ratePerSecond: 200
duration: 5s
saturation: 0ms
crashes: false
repetitions: 3
