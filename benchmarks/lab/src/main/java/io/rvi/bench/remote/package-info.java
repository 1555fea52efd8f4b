/**
 * Finds other machines through Ansible or kubectl, and controls them through an agent. Start with
 * {@code Fleet}, and then read {@code AgentSession}.
 *
 * <p>Calls to an agent are JSON lines, which {@code Wire} defines. The harness renews a lease on
 * the connection with heartbeats. When the lease ends, the agent closes every object that it
 * returned to the harness.
 *
 * <p>The agent opens no control port. It removes processes, firewall rules and data when the
 * connection ends, or has been silent for 10 s (90 s plus 20 s per MB while a jar is being copied).
 * If the agent is killed, or its pod is deleted, the next run deletes the data. Server executables
 * are copied from the client.
 *
 * <p>A host's servers and link proxies listen on one IPv4 address, and never on a wildcard. For an
 * entry such as {@code a=db1.internal}, that is the first private address to which the name
 * resolves on the host. The private ranges are 10/8, 172.16/12, 192.168/16 and 100.64/10, with the
 * link-local and loopback ones.
 *
 * <p>A link's proxy runs on the receiving host, and holds all bytes while the link is cut. Several
 * cuts take effect one SSH round trip apart. The client times outages, so the hosts' clocks need
 * not agree. Steal time is judged only on the client, and predictions use the hosts' medians. A
 * bundle describes each host and link in {@code env/environment.json}, and calls the hosts {@code
 * host1}, {@code host2} and so on.
 *
 * <p>On Kubernetes, rvi uses the default container of the pods that match {@code kubeSelector},
 * which must all run. It takes the zones in turn, and prefers unused nodes. Zones come from the
 * label {@code topology.kubernetes.io/zone} of the pod or its node. Only proxies cut links, because
 * nftables would need a capability.
 */
@NullMarked
package io.rvi.bench.remote;

import org.jspecify.annotations.NullMarked;
