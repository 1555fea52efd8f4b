/**
 * The cluster metadata that nodes share through ZooKeeper.
 *
 * <p>All paths are relative to {@code /rvi/<cluster>}:
 *
 * <table>
 * <caption>znodes</caption>
 * <tr><th>path</th><th>kind</th><th>content</th></tr>
 * <tr><td>{@code /id}</td><td>persistent</td><td>the cluster's id, created by its first node</td></tr>
 * <tr><td>{@code /nodes/<n>}</td><td>ephemeral</td><td>storage id and clean-stop mark of a live
 * node; its czxid is the node's <em>incarnation</em></td></tr>
 * <tr><td>{@code /controller}</td><td>ephemeral</td><td>the controller's node, epoch and nonce</td>
 * </tr>
 * <tr><td>{@code /controller_epoch}</td><td>persistent</td><td>its znode version is the controller
 * epoch, the fencing token for every write by the controller</td></tr>
 * <tr><td>{@code /topics/<t>}</td><td>persistent</td><td>topic id and assignment</td></tr>
 * <tr><td>{@code /topics/<t>/<p>}</td><td>persistent</td><td>leader, leader epoch, in-sync set,
 * eligible leader replicas and reassignment state; its znode version is the <em>partition
 * epoch</em></td></tr>
 * </table>
 *
 * <p><b>Writes.</b> Every decision is a compare-and-set write. Version {@code -1}, which matches
 * any version, is never sent. A read may be stale, so it only serves as the basis for the next
 * write.
 *
 * <p>If the connection breaks during a write, the outcome is unknown. The write is then retried
 * with the same expected version and the same nonce, possibly in a new session. If the retry
 * succeeds, the original can no longer be applied. If it fails on the version, the stored nonce
 * shows whether the original was applied. In both cases the original is fenced.
 *
 * <p><b>Watches.</b> A watch event is only a hint. One persistent recursive watch reports which
 * path changed, and that path is then read. The watch is set before the first read of a session.
 * After each reconnect everything is read again, because events are lost while the client is
 * disconnected.
 *
 * <p><b>Threads.</b> Callbacks on ZooKeeper's threads only pass work to the node's event loop. The
 * coordination state is confined to that loop and needs no locks. {@link
 * io.rvi.isr.coordination.Coordination#close} and {@link
 * io.rvi.isr.coordination.Coordination#abandon} block, so they must be called from another thread.
 *
 * <p><b>Client pitfalls.</b> Tests and comments cite these ids.
 *
 * <ul>
 *   <li>Z1: a disconnected client cannot see its session expire. The node suspends its authority
 *       once it has been disconnected for a sixth of the session timeout, but safety depends only
 *       on compare-and-set.
 *   <li>Z2, Z3, Z20: a write or transaction whose response is lost may have been applied, or may be
 *       applied later. A second write against the same version settles it.
 *   <li>Z4: an old session's ephemeral znode can vanish while the new session relies on it. It is
 *       replaced in one transaction.
 *   <li>Z5: an old session's znode can be mistaken for the current session's. Session id and epoch
 *       are compared.
 *   <li>Z6, Z19: a deposed or paused controller can keep acting. Every write checks its epoch;
 *       Curator's leader latch has no such fencing token.
 *   <li>Z7, Z8, Z9: watches coalesce, end with the session and miss earlier changes. After each
 *       connect the watch is set first, then everything is read.
 *   <li>Z10: a watch per znode does not scale. Each node has one recursive watch.
 *   <li>Z11: version -1 matches any version. Negative versions are rejected.
 *   <li>Z12: a recreated znode restarts its versions. States carry the topic id.
 *   <li>Z13, Z14: sequential creates leave orphans, and the server deletes empty container znodes.
 *       Neither is used.
 *   <li>Z15: reads can be stale. A state is confirmed by a transaction that checks its version.
 *   <li>Z16: a blocking callback stalls the client. Callbacks only enqueue work on the event loop.
 *   <li>Z17, Z21: unresolvable hosts and long-lived sessions cause disconnects. The client
 *       reconnects indefinitely.
 *   <li>Z18: the session timeout is negotiated. It is read back, and a longer one is rejected.
 *   <li>Z22: the client sleeps up to a second before reconnecting, which can outlast a session. The
 *       sleep is shortened.
 *   <li>Z23: the client abandons a session after its timeout, although none expires while the
 *       ensemble has no quorum. A new handle resumes the session.
 * </ul>
 */
@NullMarked
package io.rvi.isr.coordination;

import org.jspecify.annotations.NullMarked;
