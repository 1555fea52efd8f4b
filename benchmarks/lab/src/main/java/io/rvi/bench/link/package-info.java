/**
 * TCP proxies for injecting network faults. Each link connects one dialer (the side that opens
 * connections) to one target. A link can delay, throttle or hold back the bytes in each direction,
 * and can reset connections. Within a connection, a link never reorders, drops or inserts bytes.
 *
 * <p>{@link io.rvi.bench.link.Network} is the entry point; read it first. The state of each {@link
 * io.rvi.bench.link.Link} is confined to one event loop.
 *
 * <p>A delay includes the proxy's {@link io.rvi.bench.link.OwnDelay}. If a delay is shorter than
 * that, the link forwards the bytes at once.
 *
 * <p>A proxy differs from a real network in three ways. First, packet loss on an open connection
 * appears only as delay, as it would after TCP's retransmission. Second, a link that is blocking
 * all traffic still accepts new connections, although they receive no data. On a real network, the
 * handshake would not complete. Third, a link has no TCP window. The proxy's kernel acknowledges
 * bytes at once, and the proxy queues up to 16 MiB in each direction of a connection, so neither
 * slow start nor socket buffers limit a sender. Large batches over a long round trip are therefore
 * faster than on a network, most of all for a receiver with a small buffer, such as Kafka's
 * followers.
 */
@NullMarked
package io.rvi.bench.link;

import org.jspecify.annotations.NullMarked;
