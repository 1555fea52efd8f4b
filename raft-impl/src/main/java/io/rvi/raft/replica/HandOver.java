package io.rvi.raft.replica;

import io.rvi.raft.fence.StepDown;
import io.rvi.raft.ratis.Transfers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers the leadership of groups to followers. Ratis itself does not transfer leadership when
 * it shuts down.
 *
 * <p>Once a transfer starts, Ratis rejects all writes until there is a new leader or the transfer
 * times out. This class therefore first waits, for a limited time, until a follower is caught up.
 * If that follower fails to take over, the next one is tried. A transfer counts as complete only
 * once the new leader has committed an entry, because that first commit may need this node's
 * replica.
 *
 * <p>Ratis refuses every transfer during a voter change, and also until the leader has applied the
 * first entry of its term. Both conditions persist while the leader's disk hangs. If the transfer
 * is still refused after {@link #CATCH_UP_MAX}, the leader therefore steps down instead, provided
 * that another voter has its whole log.
 */
public final class HandOver {
  private static final Logger LOG = LoggerFactory.getLogger(HandOver.class);

  /**
   * The time limit of {@link #all}. A group that is not transferred by then keeps this node as its
   * leader. If this node then stops, the group holds a normal election.
   */
  private static final Duration WAIT_MAX = Duration.ofSeconds(2);

  /** How long to wait for a caught-up follower. Writes continue in the meantime. */
  private static final Duration CATCH_UP_MAX = Duration.ofSeconds(1);

  /** The timeout of one transfer attempt. It is long enough for an uncontested election. */
  private static final Duration ATTEMPT_MAX = Duration.ofMillis(500);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private final RaftServer server;
  private final Supplier<? extends Peers> peers;
  private final BooleanSupplier hurried;
  private final long silenceMaxMs;
  private final Starter starter;

  /** Asks a server to transfer a group's leadership. */
  interface Starter {
    CompletableFuture<RaftClientReply> start(RaftServer server, TransferLeadershipRequest request)
        throws IOException;
  }

  /** Queries other nodes about their replicas of a group. */
  public interface Peers extends AutoCloseable {
    /**
     * Asks a node for the last index that it has applied in a group. The future fails if the node
     * does not report the index.
     */
    CompletableFuture<Long> applied(RaftPeerId node, RaftGroupId group);

    /**
     * Asks a node whether it leads a group and has committed an entry in its term. The future fails
     * if the node does not answer.
     */
    CompletableFuture<Boolean> serves(RaftPeerId node, RaftGroupId group);

    @Override
    void close();
  }

  /**
   * Creates an instance for one server's groups.
   *
   * @param peers opens connections to other nodes; each call of {@link #all} or {@link #ifCaughtUp}
   *     opens and closes its own connections
   * @param hurried whether to abandon transfers now
   */
  public HandOver(RaftServer server, Supplier<? extends Peers> peers, BooleanSupplier hurried) {
    this(server, peers, hurried, Transfers::start);
  }

  HandOver(
      RaftServer server,
      Supplier<? extends Peers> peers,
      BooleanSupplier hurried,
      Starter starter) {
    this.starter = starter;
    this.server = server;
    this.peers = peers;
    this.hurried = hurried;
    this.silenceMaxMs =
        RaftServerConfigKeys.Rpc.timeoutMax(server.getProperties()).toLong(TimeUnit.MILLISECONDS);
  }

  /**
   * Transfers the leadership of the given groups concurrently. Each group goes to its best
   * follower, even if no follower catches up in time. Returns when all transfers have ended, or
   * after {@link #WAIT_MAX}.
   */
  public void all(List<RaftServer.Division> led) {
    if (led.isEmpty()) {
      return;
    }
    try (Peers asking = peers.get()) {
      List<Transfer> left = new ArrayList<>();
      led.forEach(division -> left.add(new Transfer(division, asking)));
      long startNanos = System.nanoTime();
      while (true) {
        Duration waited = Duration.ofNanos(System.nanoTime() - startNanos);
        left.removeIf(transfer -> transfer.isOver(waited));
        if (left.isEmpty()) {
          return;
        }
        if (!mayWait(startNanos, WAIT_MAX)) {
          LOG.info("{}: leadership of {} groups was not transferred", server.getId(), left.size());
          return;
        }
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
    }
  }

  /**
   * Transfers a group's leadership to {@code target} if that follower catches up within a second.
   */
  public void ifCaughtUp(RaftServer.Division division, RaftPeerId target) {
    try (Peers asking = peers.get()) {
      Successors successors = new Successors(division, asking, silenceMaxMs);
      long startNanos = System.nanoTime();
      while (division.getInfo().isLeader() && mayWait(startNanos, CATCH_UP_MAX)) {
        Optional<Successors.Candidate> candidate = successors.of(target);
        if (candidate.isEmpty()) {
          return;
        }
        if (candidate.get().caughtUp()) {
          long attemptNanos = System.nanoTime();
          await(to(division, target, ATTEMPT_MAX));
          while (!division.getInfo().isLeader()
              && successors.isTakeOverPending()
              && mayWait(attemptNanos, WAIT_MAX)) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
          }
          return;
        }
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
    }
  }

  private boolean mayWait(long startNanos, Duration limit) {
    return System.nanoTime() - startNanos <= limit.toNanos()
        && !hurried.getAsBoolean()
        && !Thread.currentThread().isInterrupted();
  }

  private static void await(CompletableFuture<RaftClientReply> attempt) {
    try {
      var unused = attempt.get(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.info("a leadership transfer failed: {}", e.toString());
    }
  }

  /** The progress of one group's transfer. */
  private final class Transfer {
    private final RaftServer.Division division;
    private final Successors successors;
    private @Nullable CompletableFuture<RaftClientReply> attempt;
    private boolean steppingDown;

    Transfer(RaftServer.Division division, Peers asking) {
      this.division = division;
      this.successors = new Successors(division, asking, silenceMaxMs);
    }

    /**
     * Starts the next attempt if one is due. Returns true once a new leader is serving requests, or
     * if no follower is responsive.
     */
    boolean isOver(Duration waited) {
      if (!division.getInfo().isLeader()) {
        return !successors.isTakeOverPending();
      }
      if (steppingDown || (attempt != null && !attempt.isDone())) {
        return false;
      }
      Optional<Successors.Candidate> best = successors.best();
      if (best.isEmpty()) {
        return true;
      }
      boolean overdue = waited.compareTo(CATCH_UP_MAX) > 0;
      if (overdue && attempt != null && mayBeRefused() && successors.anyVoterHasWholeLog()) {
        LOG.warn("{}: leadership cannot be transferred; stepping down", division.getMemberId());
        steppingDown = true;
        StepDown.request(division);
      } else if (best.get().caughtUp() || overdue) {
        successors.tried(best.get());
        attempt = to(division, best.get().id(), ATTEMPT_MAX);
      }
      return false;
    }

    /**
     * Whether Ratis may be refusing the transfer, because the leader is not ready or a voter change
     * is in progress. A non-voting follower counts as a sign of a voter change, because such a
     * change is usually waiting for that follower to catch up.
     */
    private boolean mayBeRefused() {
      return !division.getInfo().isLeaderReady()
          || division.getRaftConf().getLogEntryIndex()
              > division.getRaftLog().getLastCommittedIndex()
          || successors.anyIsNoVoter();
    }
  }

  private CompletableFuture<RaftClientReply> to(
      RaftServer.Division division, RaftPeerId target, Duration waitMax) {
    TransferLeadershipRequest request =
        new TransferLeadershipRequest(
            ClientId.randomId(),
            server.getId(),
            division.getMemberId().getGroupId(),
            0,
            target,
            waitMax.toMillis());
    try {
      return starter.start(server, request);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }
}
