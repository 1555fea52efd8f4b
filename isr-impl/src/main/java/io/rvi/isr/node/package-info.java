/**
 * The I/O shell around the ISR protocol. It feeds events into the protocol's state machines and
 * executes their effects, but makes no protocol decisions.
 *
 * <p><b>Turns.</b> A node has one event loop, which owns its sockets, replicas and controller.
 * Incoming events are queued at their replica and handled together in a <em>turn</em>, later in the
 * same iteration of the loop. Requests that arrive together are thus written, replicated and
 * acknowledged together, without a hand-off to another thread. A turn reads the clock once, passes
 * the queued events to the state machine, and then executes the effects in order: storage, messages
 * to other nodes, responses to clients.
 *
 * <pre>
 *   socket -> RequestDesk -> HostedReplica: events -> ReplicaCore -> effects -> log
 *                        \-> ControllerOffice           |-> Peers (fetches), Coordination (in-sync set)
 *                                                       \-> socket (responses)
 * </pre>
 *
 * <p><b>Other threads.</b> The ZooKeeper client, slow disk work (such as fsync), and starting and
 * stopping run on other threads, which pass their results to the loop. {@code DiskWatch} is the
 * exception: the loop may be blocked on a hung disk, so the watch takes the node out of the cluster
 * from its own thread.
 */
@NullMarked
package io.rvi.isr.node;

import org.jspecify.annotations.NullMarked;
