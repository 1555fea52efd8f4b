/**
 * TCP proxies for injecting network faults. Each link connects one dialer (the side that opens
 * connections) to one target. It can delay, throttle or hold back the bytes of each direction, and
 * reset connections. Within a connection it never reorders, skips or invents bytes.
 *
 * <p>{@link io.rvi.bench.lab.link.Network} is the entry point. The state of each {@link
 * io.rvi.bench.lab.link.Link} is confined to one event loop.
 *
 * <p>A proxy differs from a real network in two ways. Packet loss on an open connection appears
 * only as delay, as it would after TCP's retransmission. And a connection opened while the link is
 * silenced is accepted but receives no data, whereas a real network would not complete the
 * handshake.
 */
@NullMarked
package io.rvi.bench.lab.link;

import org.jspecify.annotations.NullMarked;
