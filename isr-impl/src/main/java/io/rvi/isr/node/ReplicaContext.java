package io.rvi.isr.node;

import io.netty.channel.EventLoop;
import io.rvi.isr.coordination.Coordination;
import java.util.function.Consumer;

/**
 * The parts of the node that a replica uses, apart from its own log.
 *
 * @param view supplies leader hints for error responses
 * @param failed called with the reason when a replica halts
 */
record ReplicaContext(
    EventLoop loop,
    Clock clock,
    Peers peers,
    Coordination coordination,
    CachedCluster view,
    NodeSettings settings,
    Consumer<String> failed) {}
