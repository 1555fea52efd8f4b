/**
 * The client API: replicated logs, their records and their errors. Start with {@link
 * io.rvi.api.LogClient}, which creates topics and opens a {@link io.rvi.api.ReplicatedLog}.
 *
 * <p>A <em>topic</em> has <em>partitions</em>. Each partition is a log of <em>records</em>,
 * replicated on several <em>nodes</em>. One replica is the <em>leader</em> for an <em>epoch</em>
 * (Raft: term). On every backend, record <em>offsets</em> run 0, 1, 2, ... without gaps, and the
 * backend's internal entries are never visible. Records below the <em>high watermark</em> (Raft:
 * commit index) are committed, and reads return only those.
 *
 * <p><b>Outcomes.</b> Within its deadline, an append's future completes in exactly one of three
 * ways: with {@link io.rvi.api.Appended} (committed), with {@link io.rvi.api.NotCommittedException}
 * (the record will never appear), or with {@link io.rvi.api.UnknownOutcomeException} (the record
 * may appear, at most once). All other operations fail with {@link
 * io.rvi.api.RequestFailedException}.
 *
 * <p><b>Threads.</b> Every type is thread-safe unless it says otherwise. Futures complete on a
 * backend thread, which callbacks must not block.
 */
@NullMarked
package io.rvi.api;

import org.jspecify.annotations.NullMarked;
