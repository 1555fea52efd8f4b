/**
 * The I/O shell around the ISR protocol. It feeds events into the protocol's state machines and
 * executes their effects, but makes no protocol decisions. Read {@link io.rvi.isr.node.IsrNode}
 * first, which starts and stops a node, and then {@code HostedReplica}, which drives one replica.
 *
 * <p><b>Turns.</b> A node has one event loop, which owns its sockets, replicas and controller. Each
 * replica queues its incoming events. Later in the same iteration of the loop, the replica handles
 * the queued events in one pass, called a <em>turn</em>. Requests that arrive together are thus
 * written, replicated and acknowledged together, without a hand-off to another thread. A turn reads
 * the clock once, passes the queued events to the state machine, and then executes the effects in
 * order: storage, messages to other nodes, responses to clients.
 *
 * <pre>
 *   socket -> RequestDispatcher -> HostedReplica: events -> ReplicaCore -> effects -> log
 *                        \-> ControllerRunner           |-> Peers (fetches), Coordination (in-sync set)
 *                                                       \-> socket (responses)
 * </pre>
 *
 * <p><b>Other threads.</b> The ZooKeeper client, slow disk work (such as fsync), and starting and
 * stopping run on other threads, which pass their results to the loop. {@code DiskWatch} is the
 * exception: the loop may be blocked on a hung disk, so {@code DiskWatch} uses its own thread to
 * take the node out of the cluster.
 */
@NullMarked
package io.rvi.isr.node;

import org.jspecify.annotations.NullMarked;
