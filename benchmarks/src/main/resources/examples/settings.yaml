# Does the comparison hang on a setting? The same run again for each, and the ratio of the backends in each.
#   ./rvi sensitivity -c benchmarks/src/main/resources/examples/settings.yaml \
#     --vary recordBytes=100B --vary recordBytes=16KiB --vary linger=1ms --vary flush=each --vary replicas=5 \
#     --vary ratePerSecond=50 --vary ratePerSecond=1000 --vary nodeHeap=1GiB --vary roundTrip=250us
# About 15 min for each variation, and for the run as configured.
experiment: latency
replicas: 3
flush: group
ratePerSecond: 200
duration: 15s
saturation: 0ms
crashes: false
repetitions: 3
