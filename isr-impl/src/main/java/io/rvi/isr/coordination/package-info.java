/**
 * The cluster metadata that nodes share through ZooKeeper. This package registers a node, elects
 * the controller, and reads and writes the state of partitions. Read {@link
 * io.rvi.isr.coordination.Coordination} first, which is the node's entry point to all of that.
 *
 * <p>All paths are relative to {@code /rvi/<cluster>}:
 *
 * <table>
 * <caption>znodes</caption>
 * <tr><th>path</th><th>kind</th><th>content</th></tr>
 * <tr><td>{@code /id}</td><td>persistent</td><td>the cluster's id, created by its first node</td></tr>
 * <tr><td>{@code /nodes/<n>}</td><td>ephemeral</td><td>a live node's storage id, and
 * whether its last shutdown was clean; the znode's czxid is the node's <em>incarnation</em></td></tr>
 * <tr><td>{@code /controller}</td><td>ephemeral</td><td>the controller's node id and epoch</td>
 * </tr>
 * <tr><td>{@code /controller_epoch}</td><td>persistent</td><td>its znode version is the controller
 * epoch, the fencing token for every write by the controller</td></tr>
 * <tr><td>{@code /committed_<n>}</td><td>persistent</td><td>how far a node knows its logs to be
 * committed: {@code version=1}, and lines {@code <topic id>.<partition>=<offset>@<epoch>}</td></tr>
 * <tr><td>{@code /topics/<t>}</td><td>persistent</td><td>topic id and assignment</td></tr>
 * <tr><td>{@code /topics/<t>/<p>}</td><td>persistent</td><td>leader, leader epoch, in-sync set,
 * eligible leader replicas and reassignment state; its znode version is the <em>partition
 * epoch</em></td></tr>
 * </table>
 *
 * <p><b>Writes.</b> Every decision is a compare-and-set write. Version {@code -1}, which matches
 * any version, is never sent. A read may be stale, so its result is used only to prepare the next
 * compare-and-set.
 *
 * <p>If the connection breaks during a write, the outcome is unknown. The writer then retries with
 * the same expected version and the same nonce (a value stored in the znode that identifies the
 * write), possibly in a new session. If the retry succeeds, the original write can no longer be
 * applied. If the retry fails with a version mismatch, the stored nonce shows whether the original
 * write was applied. In both cases the original write cannot take effect later.
 *
 * <p><b>Watches.</b> A watch event is only a hint. One persistent recursive watch reports which
 * path changed, and the node then reads that path. The node sets the watch before the first read of
 * a connection. After each reconnect the node reads all znodes again, because events are lost while
 * the client is disconnected.
 *
 * <p><b>Threads.</b> Callbacks on ZooKeeper's threads only pass work to the node's event loop. The
 * coordination state is confined to that loop and needs no locks. {@link
 * io.rvi.isr.coordination.Coordination#close} and {@link
 * io.rvi.isr.coordination.Coordination#abandon} block, so they must not be called on the event
 * loop.
 *
 * <p><b>Client pitfalls.</b> Each item describes a pitfall of using ZooKeeper and how the node
 * avoids it. Tests and comments refer to the pitfalls by the ids Z1 to Z25.
 *
 * <ul>
 *   <li>Z1: a disconnected client cannot see its session expire. After being disconnected for a
 *       sixth of the session timeout, the node assumes that its session may be lost and stops
 *       proposing ISR changes and running the controller's timers. Safety does not depend on this
 *       suspension, only on compare-and-set.
 *   <li>Z2, Z3, Z20: a write or transaction whose response is lost may have been applied, or may be
 *       applied later. The node determines the outcome by sending a second write with the same
 *       expected version.
 *   <li>Z4: an old session's ephemeral znode can vanish while the new session relies on it. The
 *       node therefore deletes and recreates the znode in one transaction.
 *   <li>Z5: an old session's znode can be mistaken for the current session's. The node checks both
 *       the id of the session that owns the znode and the controller epoch stored in it.
 *   <li>Z6, Z19: a deposed or paused controller can keep acting. Every write by a controller is
 *       therefore conditional on the controller epoch. Curator's leader latch has no such fencing
 *       token.
 *   <li>Z7, Z8, Z9: a watch can merge several changes into one event, ends with its session, and
 *       misses changes made before it was set. After each connect, the node first sets the watch
 *       and then reads all znodes.
 *   <li>Z10: a watch per znode does not scale. Each node has one recursive watch.
 *   <li>Z11: version -1 matches any version. The node refuses to send a negative version.
 *   <li>Z12: the version of a recreated znode starts again at 0. Each partition state includes the
 *       topic id, which distinguishes a recreated topic from the old one.
 *   <li>Z13, Z14: creating sequential znodes can leave orphans, and the server deletes empty
 *       container znodes. The node uses neither kind of znode.
 *   <li>Z15: reads can be stale. To confirm that a partition state is current, the node sends a
 *       transaction that checks the znode's version.
 *   <li>Z16: a blocking callback stalls the client. Callbacks only enqueue work on the event loop.
 *   <li>Z17, Z21: unresolvable hosts cause disconnects, and disconnects are normal in any
 *       long-lived session. The client reconnects indefinitely.
 *   <li>Z18: the server may grant a different session timeout than the client requested. The node
 *       reads the granted timeout and rejects one that is longer than requested.
 *   <li>Z22: the client sleeps up to a second before reconnecting, which can outlast a session. The
 *       node shortens that sleep.
 *   <li>Z23: the client abandons a session after the session timeout, although the servers expire
 *       no sessions while the ensemble has no quorum. The node resumes the session with a new
 *       ZooKeeper handle.
 *   <li>Z24: a server can refuse any request and keep the connection, for example when it is
 *       overloaded. The node waits for a reconnect only if the connection has ended, and otherwise
 *       tries again after a pause.
 *   <li>Z25: the client divides the session timeout among the servers, which can leave too little
 *       time to create a session. The node allows a second for that, or the whole timeout if it is
 *       shorter.
 * </ul>
 */
@NullMarked
package io.rvi.isr.coordination;

import org.jspecify.annotations.NullMarked;
