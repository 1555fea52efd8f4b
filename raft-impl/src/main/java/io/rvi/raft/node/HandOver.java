package io.rvi.raft.node;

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
 * Hands the leadership of groups over to followers; Ratis itself does not when it is closed.
 *
 * <p>Ratis refuses all writes from the moment on when it is told to hand over until somebody else
 * leads or the time given for it is over. So it is told so once a follower is level, unless that
 * takes too long, and the next follower gets its turn when one does not take over.
 */
final class HandOver {
  private static final Logger LOG = LoggerFactory.getLogger(HandOver.class);

  /** An orderly stop waits no longer than this; the groups left over elect a leader themselves. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(2);

  /** How long writes go on while no follower is level; then the best one must do. */
  private static final Duration LEVEL_MAX = Duration.ofSeconds(1);

  /** How long one follower may take to take over: an election that nobody stands against. */
  private static final Duration ATTEMPT_MAX = Duration.ofMillis(500);

  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(5);

  private final RaftServer server;
  private final Supplier<? extends Applied> applied;
  private final BooleanSupplier hurried;
  private final long silenceMaxMs;

  /** Asks other nodes how far they have applied the logs of groups. */
  interface Applied extends AutoCloseable {
    /** The last entry that a node has applied of a group; fails when it does not say. */
    CompletableFuture<Long> ask(RaftPeerId node, RaftGroupId group);

    @Override
    void close();
  }

  /**
   * For the groups of a server.
   *
   * @param server which
   * @param applied opened for each hand-over
   * @param hurried whether a hand-over is to be given up now
   */
  HandOver(RaftServer server, Supplier<? extends Applied> applied, BooleanSupplier hurried) {
    this.server = server;
    this.applied = applied;
    this.hurried = hurried;
    this.silenceMaxMs =
        RaftServerConfigKeys.Rpc.timeoutMax(server.getProperties()).toLong(TimeUnit.MILLISECONDS);
  }

  /**
   * Hands all over at once; returns when that is done, or after seconds.
   *
   * @param led divisions that this server leads
   */
  void all(List<RaftServer.Division> led) {
    if (led.isEmpty()) {
      return;
    }
    try (Applied asking = applied.get()) {
      List<Transfer> left = new ArrayList<>();
      led.forEach(division -> left.add(new Transfer(division, asking)));
      long startNanos = System.nanoTime();
      while (true) {
        Duration waited = Duration.ofNanos(System.nanoTime() - startNanos);
        left.removeIf(transfer -> transfer.isOver(waited));
        if (left.isEmpty()) {
          return;
        }
        if (waited.compareTo(WAIT_MAX) > 0
            || hurried.getAsBoolean()
            || Thread.currentThread().isInterrupted()) {
          LOG.info("{}: leadership of {} groups was not transferred", server.getId(), left.size());
          return;
        }
        LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
      }
    }
  }

  /**
   * Hands one group to a follower that is level, or is so within a second; else leaves it alone.
   *
   * @param division a division that this server leads
   * @param target the follower
   */
  void ifLevel(RaftServer.Division division, RaftPeerId target) {
    try (Applied asking = applied.get()) {
      Successors successors = new Successors(division, asking, silenceMaxMs);
      long startNanos = System.nanoTime();
      while (division.getInfo().isLeader()
          && System.nanoTime() - startNanos < LEVEL_MAX.toNanos()
          && !hurried.getAsBoolean()
          && !Thread.currentThread().isInterrupted()) {
        Optional<Successors.Candidate> candidate = successors.of(target);
        if (candidate.isEmpty()) {
          return;
        }
        if (candidate.get().level()) {
          await(to(server, division, target, ATTEMPT_MAX));
          return;
        }
        LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
      }
    }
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

  /** Of one group. */
  private final class Transfer {
    private final RaftServer.Division division;
    private final Successors successors;
    private @Nullable CompletableFuture<RaftClientReply> attempt;

    Transfer(RaftServer.Division division, Applied asking) {
      this.division = division;
      this.successors = new Successors(division, asking, silenceMaxMs);
    }

    /** Takes the next step if it is time for one; true when somebody else leads, or nobody can. */
    boolean isOver(Duration waited) {
      if (!division.getInfo().isLeader()) {
        return true;
      }
      if (attempt != null && !attempt.isDone()) {
        return false;
      }
      Optional<Successors.Candidate> best = successors.best();
      if (best.isPresent() && (best.get().level() || waited.compareTo(LEVEL_MAX) > 0)) {
        successors.tried(best.get());
        attempt = to(server, division, best.get().id(), ATTEMPT_MAX);
      }
      return best.isEmpty();
    }
  }

  private static CompletableFuture<RaftClientReply> to(
      RaftServer server, RaftServer.Division division, RaftPeerId target, Duration waitMax) {
    TransferLeadershipRequest request =
        new TransferLeadershipRequest(
            ClientId.randomId(),
            server.getId(),
            division.getMemberId().getGroupId(),
            0,
            target,
            waitMax.toMillis());
    try {
      return server.transferLeadershipAsync(request);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }
}
