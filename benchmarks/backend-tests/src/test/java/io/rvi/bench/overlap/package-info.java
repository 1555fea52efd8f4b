/**
 * Injects a seeded schedule of overlapping faults into a multi-process cluster. Start with {@code
 * OverlappingFaultsTest}, and then read {@code Campaign}.
 *
 * <p>A campaign fails unless all of the following hold. It does not check the voters of the Raft
 * group that stores the topic catalog, because the API does not expose them.
 *
 * <ul>
 *   <li>During a disruption of a second or more, each partition acknowledges an append within 90 s,
 *       if all but one of its replicas are intact and can reach each other. ISR runs at min ISR 2,
 *       and its replicas must also reach ZooKeeper.
 *   <li>After each round of random faults and each scene (a scripted scenario), no offset was
 *       acknowledged twice, all clients make progress, and all replicas catch up.
 *   <li>At the end, the history of the clients' operations shows no violation, and each disk holds
 *       the log that the cluster served.
 * </ul>
 *
 * <p>The system property {@code campaign.rollbacks} sets the number of scenes in which a node is
 * restored from a backup. Six of them cover every kind of fault that accompanies the restore. With
 * {@code campaign.faults=0}, only those scenes run. The campaign runs with fsync unless you set
 * {@code campaign.flush=none}. With {@code campaign.retention=16KiB}, replicas delete old records,
 * and the campaign fails unless every partition does so.
 */
@NullMarked
package io.rvi.bench.overlap;

import org.jspecify.annotations.NullMarked;
