package io.rvi.raft.transport;

import io.rvi.raft.fence.AppenderLifecycle;
import io.rvi.raft.fence.FencedServer;
import io.rvi.raft.fence.FullFollowers;
import io.rvi.raft.fence.LeadershipChecks;
import io.rvi.raft.fence.ReplicaChecks;
import io.rvi.raft.fence.SnapshotMessages;
import io.rvi.raft.link.Frame;
import io.rvi.raft.link.NetworkThread;
import io.rvi.raft.ratis.EntryReader;
import io.rvi.raft.ratis.Handoffs;
import io.rvi.raft.storage.Snapshot;
import io.rvi.raft.storage.SnapshotStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a leader's log to one follower, as its {@link Pipeline} allows. Ratis still decides which
 * entries are committed.
 *
 * <p>The appender has no thread of its own, and only the node's network thread accesses its state.
 * That thread has usually just appended the client's entry, so it can send the entry without a
 * thread handoff. A thread pool reads the entries that are no longer in memory, when it is this
 * appender's {@linkplain SendTurns turn}. A follower whose backlog has been deleted gets the
 * snapshot.
 *
 * <p>Ratis sends a message after each commit to announce it. This appender sends the commit index
 * with the next entries, or with a heartbeat if no entries are sent for a whole tick.
 */
final class TcpAppender extends LogAppenderBase implements SendTurns.Sender {
  private static final Logger LOG = LoggerFactory.getLogger(TcpAppender.class);

  private final Peer peer;
  private final FencedServer fenced;
  private final NetworkThread network;
  private final SendTurns turns;
  private final LeadershipChecks leadership;
  private final AppenderLifecycle lifecycle;
  private final AppendMessages messages;
  private final SnapshotStore snapshots;
  private final HeartbeatTimes times;
  private final long messageBytesMax;
  private final AtomicLong callId = new AtomicLong();
  private final AtomicBoolean wakeQueued = new AtomicBoolean();
  private final AtomicBoolean heartbeatRequested = new AtomicBoolean();
  private volatile boolean started;

  // The remaining fields are accessed only on the network thread.
  private final Pipeline pipeline;
  private OptionalLong readingSinceNanos = OptionalLong.empty();
  private boolean awaitsRead;
  private long commitSent = RaftLog.INVALID_LOG_INDEX;
  private long followerCommit = RaftLog.INVALID_LOG_INDEX;
  private boolean sentSinceTick;
  private Optional<String> lackOfRoom = Optional.empty();

  /** Counted in ticks, so that a pause of this node is not held against the follower. */
  private long silentNanos;

  TcpAppender(
      RaftServer.Division server,
      LeaderState state,
      FollowerInfo follower,
      Peer peer,
      FencedServer fenced,
      LeadershipChecks leadership,
      ReplicaChecks replicas) {
    super(server, state, follower);
    RaftProperties properties = server.getRaftServer().getProperties();
    this.peer = peer;
    this.fenced = fenced;
    this.network = peer.network();
    this.turns = peer.turns();
    this.leadership = leadership;
    this.lifecycle = new AppenderLifecycle(this, leadership, replicas);
    this.messages = new AppendMessages(server, follower.getId());
    this.snapshots = SnapshotStore.of(server);
    this.times = HeartbeatTimes.of(properties);
    this.messageBytesMax = RaftServerConfigKeys.Log.Appender.bufferByteLimit(properties).getSize();
    RetryPolicy retries =
        RetryPolicy.parse(
            RaftServerConfigKeys.Log.Appender.retryPolicy(properties),
            RaftServerConfigKeys.Log.Appender.RETRY_POLICY_KEY);
    this.pipeline =
        new Pipeline(
            TcpTransport.window(properties),
            !state.isFollowerBootstrapping(follower),
            failures ->
                retries
                    .handleAttemptFailure(() -> failures)
                    .getSleepTime()
                    .toLong(TimeUnit.NANOSECONDS),
            System.nanoTime());
  }

  @Override
  public void start() {
    lifecycle.start(
        () -> {
          // Ratis promotes a joining follower only once this flag is set, even if the follower
          // needs no snapshot.
          getFollower().setAttemptedToInstallSnapshot();
          started = true;
          peer.add(this);
          wake();
        });
  }

  @Override
  public void run() {
    throw new IllegalStateException(this + " never starts a thread");
  }

  @Override
  public CompletableFuture<LifeCycle.State> stopAsync() {
    return lifecycle.stop(super::stopAsync);
  }

  @Override
  public long getCallId() {
    return callId.get();
  }

  @Override
  public Comparator<Long> getCallIdComparator() {
    return Comparator.naturalOrder();
  }

  /**
   * Wakes the appender only if it has unsent entries. Ratis also calls this after each commit, when
   * there is usually nothing to send.
   */
  @Override
  public void notifyLogAppender() {
    if (!started || !hasUnsentEntries()) {
      return;
    }
    if (network.loop().inEventLoop()) {
      sendEntries();
    } else {
      wake();
    }
  }

  private boolean hasUnsentEntries() {
    try {
      return hasAppendEntries();
    } catch (IllegalStateException closed) {
      return false;
    }
  }

  @Override
  public void triggerHeartbeat() {
    heartbeatRequested.set(true);
    wake();
  }

  private void wake() {
    if (wakeQueued.compareAndSet(false, true)) {
      var unused =
          network.submit(
              () -> {
                wakeQueued.set(false);
                sendWhatIsDue();
              });
    }
  }

  boolean hasFullFollower() {
    return lackOfRoom.isPresent();
  }

  FullFollowers.Follower follower() {
    return new FullFollowers.Follower(getServer(), getFollowerId(), lackOfRoom, silentNanos);
  }

  void tick() {
    silentNanos += times.tickNanos();
    FollowerInfo follower = getFollower();
    // Report the follower's commit index once per tick and not per reply. No append waits for this
    // report, and reporting per reply would double the cost of handling a reply.
    getLeaderState().onFollowerCommitIndex(follower, followerCommit);
    long committed = getRaftLog().getLastCommittedIndex();
    boolean announcesCommit = !sentSinceTick && pipeline.isIdle() && commitSent < committed;
    sentSinceTick = false;
    if (announcesCommit
        || times.isDue(
            follower.getLastRpcResponseTime().elapsedTime().toLong(TimeUnit.NANOSECONDS),
            follower.getLastHeartbeatSendTime().elapsedTime().toLong(TimeUnit.NANOSECONDS))) {
      heartbeatRequested.set(true);
      getLeaderState().checkHealth(follower);
    }
    sendWhatIsDue();
  }

  @Override
  public boolean takeTurn() {
    long before = getFollower().getNextIndex();
    sendWhatIsDue();
    return getFollower().getNextIndex() > before;
  }

  private void sendWhatIsDue() {
    if (!started || !isRunning()) {
      return;
    }
    sendEntries();
    long now = System.nanoTime();
    if ((heartbeatRequested.get() || pipeline.needsProbe(now))
        && pipeline.maySendHeartbeat()
        && !isReadHung(now)) {
      heartbeatRequested.set(false);
      send(List.of());
    }
  }

  /**
   * Whether a read of the log has outlasted the minimum election timeout. A leader that cannot read
   * its log must stop sending, so that its group elects another leader.
   */
  private boolean isReadHung(long nowNanos) {
    long waitedNanos =
        awaitsRead ? turns.blockedNanos(nowNanos) : nowNanos - readingSinceNanos.orElse(nowNanos);
    return waitedNanos > times.timeoutMinNanos();
  }

  private void sendEntries() {
    awaitsRead = false;
    try {
      boolean mayHaveMore = true;
      while (mayHaveMore && pipeline.maySendEntries() && readingSinceNanos.isEmpty()) {
        mayHaveMore = sendNext();
      }
    } catch (RaftLogIOException | RuntimeException | OutOfMemoryError e) {
      failed(e);
    }
  }

  /** Takes one step towards the end of the log. Returns whether entries were sent at once. */
  private boolean sendNext() throws RaftLogIOException {
    long next = getFollower().getNextIndex();
    long end = getRaftLog().getNextIndex();
    if (next >= end) {
      return false;
    }
    if (!peer.entries().hasRoom()) {
      turns.await(this);
      return false;
    }
    if (next <= snapshots.index()) {
      sendSnapshot(next, snapshots.latest().orElseThrow());
      return false;
    }
    List<LogEntryProto> cached = read(next, end, new EntryReader(getRaftLog())::cached);
    if (!cached.isEmpty()) {
      send(cached);
      return getFollower().getNextIndex() > next;
    }
    if (turns.mayRead()) {
      long generation = pipeline.generation();
      network.blocking().execute(() -> readBacklog(generation, next, end));
      readingSinceNanos = OptionalLong.of(System.nanoTime());
      turns.readBegan(readingSinceNanos.getAsLong());
    } else {
      awaitsRead = true;
      turns.await(this);
    }
    return false;
  }

  /** Reads a backlog of entries, and passes the result to the network thread. Runs on the pool. */
  private void readBacklog(long generation, long next, long end) {
    Runnable result;
    try {
      List<LogEntryProto> entries = read(next, end, new EntryReader(getRaftLog())::get);
      if (entries.isEmpty()) {
        throw new RaftLogIOException("entry " + next + " is missing");
      }
      result =
          () -> {
            if (generation == pipeline.generation()) {
              send(entries);
            }
          };
    } catch (RaftLogIOException | RuntimeException | OutOfMemoryError e) {
      // If the entries were purged meanwhile, the next attempt sends the snapshot.
      result = next <= snapshots.index() ? () -> {} : () -> failed(e);
    }
    Runnable outcome = result;
    var unused =
        network.submit(
            () -> {
              readingSinceNanos = OptionalLong.empty();
              turns.readEnded();
              outcome.run();
              turns.await(this);
              turns.advance();
            });
  }

  private interface Source {
    @Nullable LogEntryProto get(long index) throws RaftLogIOException;
  }

  /**
   * Reads entries until the source lacks one or the message is full. The first entry always fits.
   */
  private List<LogEntryProto> read(long first, long end, Source source) throws RaftLogIOException {
    List<LogEntryProto> entries = new ArrayList<>();
    long bytes = 0;
    for (long index = first; index < end; index++) {
      LogEntryProto entry = source.get(index);
      if (entry == null) {
        break;
      }
      bytes += entry.getSerializedSize() + Budgets.OVERHEAD_BYTES;
      if (bytes > messageBytesMax && !entries.isEmpty()) {
        break;
      }
      entries.add(entry);
    }
    return entries;
  }

  private void sendSnapshot(long next, Snapshot snapshot) {
    if (!isRunning()) {
      return;
    }
    InstallSnapshotRequestProto request = messages.build(snapshot);
    Pipeline.Sent sent = pipeline.sendSnapshot(next, System.nanoTime());
    peer.entries()
        .call(
            Frame.Kind.SNAPSHOT,
            request,
            null,
            (reply, failure) -> {
              if (reply instanceof InstallSnapshotReplyProto answer
                  && SnapshotMessages.isAccepted(answer)) {
                if (pipeline.refused(sent, snapshot.index() + 1, System.nanoTime())) {
                  resumeAt(snapshot.index() + 1);
                }
                wake();
              } else {
                // If the follower refused the snapshot because it is in a later term, the reply to
                // the next heartbeat reveals that term.
                if (failure != null) {
                  lifecycle.snapshotFailed(failure);
                }
                var unused = pipeline.failed(sent, System.nanoTime());
              }
            });
  }

  private void failed(Throwable cause) {
    pipeline.backOff(System.nanoTime());
    if (isRunning()) { // A failure is expected once the term ends or the log closes.
      LOG.warn("{} can't send: {}", this, cause.toString());
      NetworkThread.executeOrRun(network.blocking(), () -> lifecycle.failed(cause));
    }
  }

  private void send(List<LogEntryProto> entries) {
    FollowerInfo follower = getFollower();
    long next = follower.getNextIndex();
    AppendEntriesRequestProto request;
    try {
      request =
          messages.build(
              callId.getAndIncrement(),
              pipeline.verifies(entries.size()) ? getPrevious(next) : null,
              entries,
              getRaftLog().getLastCommittedIndex(),
              getLeaderState().isFollowerBootstrapping(follower));
      CodeInjectionForTesting.execute(
          TcpServer.ON_SEND, getServer().getId(), follower.getId(), request);
    } catch (RuntimeException e) {
      failed(e);
      return;
    }
    if (!isRunning()) {
      return;
    }
    if (!request.hasPreviousLog() && next > 0 && !entries.isEmpty()) {
      wake(); // The entries were purged after they had been read.
      return;
    }
    Pipeline.Sent sent = pipeline.send(next, entries.size());
    follower.increaseNextIndex(next + entries.size());
    follower.updateLastRpcSendTime(entries.isEmpty());
    commitSent = Math.max(commitSent, request.getLeaderCommit());
    sentSinceTick |= !entries.isEmpty();
    (entries.isEmpty() ? peer.control() : peer.entries())
        .call(Frame.Kind.APPEND, request, null, (reply, failure) -> ended(sent, reply, failure));
  }

  private void ended(
      Pipeline.Sent sent, @Nullable MessageLite reply, @Nullable IOException failure) {
    if (!isRunning()) {
      return;
    }
    if (reply instanceof AppendEntriesReplyProto answer) {
      try {
        answered(sent, answer);
      } catch (IllegalStateException e) { // If uncaught, this would close the shared connection.
        failed(e);
      }
      if (!pipeline.isStreaming() || heartbeatRequested.get() || hasUnsentEntries()) {
        wake();
      }
    } else if (pipeline.failed(sent, System.nanoTime())) { // A later tick probes the follower.
      LOG.debug("{}: {}", this, String.valueOf(failure));
      resumeAt(sent.firstIndex());
    }
  }

  private void answered(Pipeline.Sent sent, AppendEntriesReplyProto reply) {
    FollowerInfo follower = getFollower();
    long now = System.nanoTime();
    follower.updateLastRpcResponseTime();
    silentNanos = 0;
    lackOfRoom = FullFollowers.lackOfRoom(reply);
    if (reply.getResult() == AppendResult.SUCCESS) {
      pipeline.accepted(sent, now);
      if (follower.updateMatchIndex(reply.getMatchIndex()) && !commitAtOnce()) {
        getLeaderState().onFollowerSuccessAppendEntries(follower);
      }
      followerCommit = reply.getFollowerCommit();
    } else if (reply.getResult() == AppendResult.INCONSISTENCY) {
      // Trust the follower's next index even if it is below the match index, because the follower
      // may have been rolled back.
      if (pipeline.refused(sent, reply.getNextIndex(), now)) {
        resumeAt(Math.min(reply.getNextIndex(), getRaftLog().getNextIndex()));
      }
    } else {
      if (pipeline.failed(sent, now)) {
        resumeAt(sent.firstIndex());
      }
      // Run this on the pool, because it takes the replica's lock, which is held while a vote is
      // written to disk.
      NetworkThread.executeOrRun(network.blocking(), () -> onFollowerTerm(reply.getTerm()));
    }
    leadership.heard(this, reply);
  }

  /** A commit takes the replica's lock, which a vote holds until it is on the disk. */
  private boolean commitAtOnce() {
    return Boolean.TRUE.equals(
        fenced.ifUnfenced(
            getServer(),
            () -> Handoffs.acknowledged(getServer(), getLeaderState(), getFollower())));
  }

  private void resumeAt(long index) {
    commitSent = RaftLog.INVALID_LOG_INDEX;
    if (index != getFollower().getNextIndex()) {
      getFollower().setNextIndex(index);
    }
  }
}
