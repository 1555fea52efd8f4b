package io.rvi.raft.client;

import io.rvi.api.ErrorCode;
import io.rvi.api.NodeId;
import io.rvi.api.RequestFailedException;
import io.rvi.client.Loop;
import io.rvi.raft.link.Turns;
import io.rvi.raft.wire.Query;
import io.rvi.raft.wire.ReplicaStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.jspecify.annotations.Nullable;

/**
 * Caches the leader of a group, and discovers it by querying every node that may hold a replica.
 *
 * <p>These queries carry no records. An append that fails before any leader is found was therefore
 * never sent, and is known not to be committed.
 */
final class LeaderTracker {
  /** The step by which the pause between rounds of queries grows, up to {@link #ROUND_MAX}. */
  private static final Duration ROUND_MIN = Duration.ofMillis(10);

  private static final Duration ROUND_MAX = Duration.ofMillis(100);

  /**
   * The pause between rounds once a search has run for more than {@code ROUNDS_BEFORE_LATE} rounds,
   * which is longer than a normal election. This pause is long because reconnecting to an
   * unreachable node in every round costs CPU time.
   */
  private static final Duration ROUND_LATE = Duration.ofMillis(250);

  private static final int ROUNDS_BEFORE_LATE = 20;

  /**
   * The number of rounds for which a search ignores a leader after a request to that leader has
   * timed out.
   */
  private static final int ROUNDS_OF_DOUBT = 4;

  /**
   * After this many rounds, a search has outlasted a normal election. It then asks the nodes every
   * few rounds why there is no leader.
   */
  private static final int ROUNDS_BEFORE_INQUIRY = 12;

  private static final int ROUNDS_PER_INQUIRY = 4;

  private final RaftGroupId catalog;
  private final RaftGroupId group;
  private final List<NodeId> replicas;
  private final Links links;
  private final Loop loop;
  private final Turns turns;
  private final Consumer<Consumer<RequestFailedException>> groupCheck;

  private @Nullable Leader known;

  /**
   * Why the group has no leader. Null unless the search has outlasted a normal election, and
   * cleared once a leader is found.
   */
  private @Nullable String obstacle;

  private final Explanations explanations = new Explanations();
  private @Nullable Leader doubted;
  private @Nullable CompletableFuture<Leader> search;
  private long searchUntil;
  private int round;

  /** The earliest time at which {@link #lookForNewer(long, Runnable)} may send its next query. */
  private long nextQueryAt;

  /**
   * The callbacks that wait for the result of the next query for a newer leader. The list is empty
   * if no such query is scheduled.
   */
  private final List<Runnable> newerLeaderCallbacks = new ArrayList<>();

  /** The highest term in which a leader was found; never decreases. */
  private long termSeen;

  /**
   * The nodes that have a search query in flight. Such a node is not queried again until that query
   * completes, so that queries do not pile up on a silent node.
   */
  private final Set<NodeId> asked = new HashSet<>();

  /**
   * The nodes that claim to lead in a stale term and are currently being asked whether a majority
   * confirms that claim.
   */
  private final Set<NodeId> confirming = new HashSet<>();

  /**
   * Creates a tracker with no known leader.
   *
   * @param catalog the Raft group that stores topic metadata. It spans all nodes, so queries about
   *     other groups are sent through it.
   * @param replicas the nodes that may hold a replica of {@code group}
   * @param turns rate-limits the repeated queries of all the client's trackers
   * @param groupCheck checks whether the group still exists, and passes an error to the given
   *     callback if it does not
   */
  LeaderTracker(
      RaftGroupId catalog,
      RaftGroupId group,
      List<NodeId> replicas,
      Links links,
      Loop loop,
      Turns turns,
      Consumer<Consumer<RequestFailedException>> groupCheck) {
    this.catalog = catalog;
    this.group = group;
    this.replicas = List.copyOf(replicas);
    this.links = links;
    this.loop = loop;
    this.turns = turns;
    this.groupCheck = groupCheck;
    this.nextQueryAt = loop.now();
  }

  RaftGroupId group() {
    return group;
  }

  RaftGroupId catalog() {
    return catalog;
  }

  /**
   * Returns the cached leader, or searches for one. Concurrent callers share one search, which
   * fails with {@link ErrorCode#NO_LEADER} after the latest of their deadlines.
   */
  CompletableFuture<Leader> find(long deadline) {
    Leader leader = known;
    if (leader != null) {
      return CompletableFuture.completedFuture(leader);
    }
    CompletableFuture<Leader> running = search;
    if (running == null) {
      running = new CompletableFuture<>();
      search = running;
      searchUntil = deadline;
      round = 0;
      askAll(running);
    } else if (deadline - searchUntil > 0) {
      searchUntil = deadline;
    }
    return running;
  }

  /**
   * Forgets a leader that failed a request, unless another has been found since.
   *
   * @param silent whether the request timed out, as opposed to being rejected
   */
  void lost(Leader leader, boolean silent) {
    if (silent) {
      doubted = leader;
    }
    Leader now = known;
    if (now != null && now.isSameAs(leader)) {
      known = null;
    }
  }

  /**
   * Queries all nodes once for a leader with a higher term than the cached one.
   *
   * @param found runs if a newer leader is found
   */
  void lookForNewer(Runnable found) {
    boolean first = newerLeaderCallbacks.isEmpty();
    newerLeaderCallbacks.add(found);
    if (first) {
      inTurn(this::askForNewer);
    }
  }

  private void inTurn(Runnable query) {
    Duration wait = turns.take(loop.now());
    if (wait.isZero()) {
      query.run();
    } else {
      loop.after(wait.toNanos(), query);
    }
  }

  private void askForNewer() {
    List<Runnable> waiting = List.copyOf(newerLeaderCallbacks);
    newerLeaderCallbacks.clear();
    for (NodeId node : replicas) {
      Futures.onEnd(
          links.shared(node).ask(catalog, new Query.Leading(group.getUuid()).encode()),
          (reply, failure) -> {
            if (heard(reply)) {
              waiting.forEach(Runnable::run);
            }
          });
    }
  }

  /**
   * Like {@link #lookForNewer(Runnable)}, but rate-limited for use by many concurrent operations.
   *
   * @param apartNanos the minimum time between queries; a call that comes sooner does nothing
   */
  void lookForNewer(long apartNanos, Runnable found) {
    if (loop.now() - nextQueryAt >= 0) {
      nextQueryAt = loop.now() + apartNanos;
      lookForNewer(found);
    }
  }

  /** Whether the cached leader is of a later term than the given one. */
  boolean knowsSuccessorOf(Leader leader) {
    return known != null && known.term() > leader.term();
  }

  /**
   * Returns why the group has no leader, with the remedy. The result is empty unless a search has
   * been unsuccessful for longer than a normal election takes.
   */
  Optional<String> obstacle() {
    return Optional.ofNullable(obstacle);
  }

  private String silence() {
    return "no leader responds among the replicas on "
        + replicas
        + "; check that a majority is running, and that the nodes and this client have the same release";
  }

  /** Asks the nodes why there is no leader. */
  private void queryNodes() {
    obstacle = obstacle().orElseGet(this::silence);
    groupCheck.accept(this::failSearch);
    for (NodeId node : replicas) {
      Futures.onEnd(
          links.shared(node).ask(catalog, new Query.Obstacle(group.getUuid()).encode()),
          (reply, failure) -> explained(node, reply));
    }
  }

  private void explained(NodeId node, @Nullable RaftClientReply reply) {
    String text =
        reply != null && reply.isSuccess() ? reply.getMessage().getContent().toStringUtf8() : "";
    if (known == null) {
      explanations.put(node, text);
      String lead = group.equals(catalog) ? "the catalog has no leader " : "there is no leader ";
      obstacle = explanations.summary().map(summary -> lead + summary).orElseGet(this::silence);
    }
  }

  private void askAll(CompletableFuture<Leader> running) {
    if (search != running) {
      return;
    }
    if (loop.now() - searchUntil >= 0) {
      failSearch(
          new RequestFailedException(ErrorCode.NO_LEADER, obstacle().orElseGet(this::silence)));
      return;
    }
    round++;
    if (round > ROUNDS_BEFORE_INQUIRY && round % ROUNDS_PER_INQUIRY == 0) {
      queryNodes();
    }
    for (NodeId node : replicas) {
      if (asked.add(node)) {
        Futures.onEnd(
            links.shared(node).ask(catalog, new Query.Leading(group.getUuid()).encode()),
            (reply, failure) -> {
              asked.remove(node);
              heard(reply);
            });
      }
    }
    long pauseNanos =
        round > ROUNDS_BEFORE_LATE
            ? ROUND_LATE.toNanos()
            : Math.min(ROUND_MAX.toNanos(), round * ROUND_MIN.toNanos());
    loop.after(pauseNanos, () -> askAgain(running));
  }

  /**
   * Fails the search if a majority confirms a leader whose term is lower than one that this client
   * has seen. Usually such a leader has just been deposed, and no majority confirms it. If a
   * majority does confirm it, that majority has forgotten the later term, and without this check
   * the search would never end.
   */
  private void checkForRollback(NodeId node) {
    if (search == null || !confirming.add(node)) {
      return;
    }
    long seen = termSeen;
    Futures.onEnd(
        links
            .shared(node)
            .read(group, new Query.Linearizable(new Query.Status(group.getUuid())).encode()),
        (reply, failure) -> {
          confirming.remove(node);
          status(reply)
              .filter(confirmed -> confirmed.term() < seen)
              .map(old -> node + " leads in term " + old.term() + " after term " + seen)
              .ifPresent(evidence -> failSearch(Rollback.provenBy(evidence)));
        });
  }

  private void failSearch(RequestFailedException failure) {
    CompletableFuture<Leader> running = search;
    search = null;
    if (running != null) {
      running.completeExceptionally(failure);
    }
  }

  private static Optional<ReplicaStatus> status(@Nullable RaftClientReply reply) {
    return reply == null || !reply.isSuccess() || reply.getMessage().getContent().isEmpty()
        ? Optional.empty()
        : Optional.of(ReplicaStatus.parse(reply.getMessage().getContent()));
  }

  private void askAgain(CompletableFuture<Leader> running) {
    if (search == running) {
      inTurn(() -> askAll(running));
    }
  }

  /**
   * Caches the leader that a reply reports, and returns whether the cache changed. Ignores a leader
   * with a stale term, and one that timed out recently; see {@link #ROUNDS_OF_DOUBT}.
   */
  private boolean heard(@Nullable RaftClientReply reply) {
    ReplicaStatus status = status(reply).orElse(null);
    if (status == null || !status.leading()) {
      return false;
    }
    Leader claimed = new Leader(status.node(), status.term(), status.highWatermark());
    Leader now = known;
    Leader suspect = doubted;
    if (claimed.term() < termSeen) {
      checkForRollback(claimed.node());
      return false;
    }
    boolean stale = now != null && now.term() >= claimed.term();
    boolean tooSoon = suspect != null && suspect.isSameAs(claimed) && round <= ROUNDS_OF_DOUBT;
    if (stale || tooSoon) {
      return false;
    }
    known = claimed;
    termSeen = claimed.term();
    doubted = null;
    obstacle = null;
    explanations.clear();
    CompletableFuture<Leader> running = search;
    if (running != null) {
      search = null;
      running.complete(claimed);
    }
    return true;
  }
}
