/**
 * The cluster's shared register: what the nodes of a cluster agree on through ZooKeeper.
 *
 * <p>Everything lies under {@code /rvi/<cluster>}:
 *
 * <table>
 * <caption>znodes</caption>
 * <tr><th>path</th><th>kind</th><th>content</th></tr>
 * <tr><td>{@code /id}</td><td>persistent</td><td>the cluster's id, made by its first node</td></tr>
 * <tr><td>{@code /nodes/<n>}</td><td>ephemeral</td><td>storage id and clean-stop mark of a live
 * node; its czxid is the node's <em>incarnation</em></td></tr>
 * <tr><td>{@code /controller}</td><td>ephemeral</td><td>the controller's node, epoch and nonce</td>
 * </tr>
 * <tr><td>{@code /controller_epoch}</td><td>persistent</td><td>its znode version is the controller
 * epoch, the fencing token of every write of a controller</td></tr>
 * <tr><td>{@code /topics/<t>}</td><td>persistent</td><td>topic id and assignment</td></tr>
 * <tr><td>{@code /topics/<t>/<p>}</td><td>persistent</td><td>leader, leader epoch and in-sync set;
 * its znode version is the <em>partition epoch</em></td></tr>
 * </table>
 *
 * <p><b>What is decided how.</b> Only compare-and-set writes decide (a version of {@code -1}, which
 * would match any, is never sent). A read may be stale and only proposes the next write. A write
 * whose outcome is unknown, as its connection broke, is sent again with the same expected version
 * and the same nonce, in whatever session comes next: when that succeeds, the first one can never
 * land; when it fails on the version, the nonce found says whether the first one had landed. So the
 * resolution is itself a fencing write.
 *
 * <p><b>Watches</b> carry no truth either. One persistent recursive watch says <em>that</em> a path
 * changed; the path is then read. It is armed before the first read of a session, and after each
 * reconnect everything is read again, as events of the gap are lost.
 *
 * <p><b>Threads.</b> Callbacks of ZooKeeper's threads do nothing but hand over to the node's event
 * loop; every class here but {@link io.rvi.isr.coordination.Coordination#close} and its {@link
 * io.rvi.isr.coordination.Coordination#abandon} lives on that loop alone and needs no lock.
 *
 * <p><b>Client pitfalls.</b> Tests and comments cite these ids.
 *
 * <ul>
 *   <li>Z1: a disconnected client cannot see its session expire. Authority is suspended after a
 *       sixth of the timeout; safety rests on compare-and-set alone.
 *   <li>Z2, Z3, Z20: a write or transaction whose response is lost may have been applied, or may be
 *       applied later. A second write against the same version settles it.
 *   <li>Z4: an old session's ephemeral znode can vanish under the new session. It is replaced in
 *       one transaction.
 *   <li>Z5: an old session's znode can pass for one's own. Session id and epoch are compared.
 *   <li>Z6, Z19: a deposed or paused controller can keep acting. Every write checks its epoch;
 *       Curator's leader latch has no such fencing token.
 *   <li>Z7, Z8, Z9: watches coalesce, end with the session and miss earlier changes. After each
 *       connect the watch is set first, then everything is read.
 *   <li>Z10: a watch per znode does not scale. Each node has one recursive watch.
 *   <li>Z11: version -1 matches any version. Negative versions are rejected.
 *   <li>Z12: a recreated znode restarts its versions. States carry the topic id.
 *   <li>Z13, Z14: sequential creates leave orphans, and containers are collected. Neither is used.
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
