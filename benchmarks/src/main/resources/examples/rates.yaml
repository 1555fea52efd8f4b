# Latency against offered rate, and the highest rate that is sustained with a p99 of at most 10 ms.
#   ./rvi run -c benchmarks/src/main/resources/examples/rates.yaml
# About 45 min.
experiment: rate
rates: 200, 500, 1000, 2000, 5000, 10000
rateTime: 15s
rateLatencyMax: 10ms
rateReplicas: 3
repetitions: 3
