package io.rvi.raft;

import static io.rvi.raft.DataDirs.deleteTree;
import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogException;
import io.rvi.api.NodeId;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.raft.storage.StoredLog;
import io.rvi.raft.wire.Names;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests how the catalog, the Raft group that stores the topics, treats a node whose data directory
 * was emptied. For a partition, the catalog remembers that the node had a replica, so the loss is
 * noticed. No other group remembers that for the catalog itself.
 */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Each test starts its own cluster.
final class EmptiedCatalogTest {
  private static final int PARTITIONS = 3;
  private static final String ON_APPEND = "RaftServerImpl.appendEntries";

  private ContractCluster cluster;
  private LogClient client;

  private void startCluster(String failureDetection) throws Exception {
    cluster =
        EmbeddedClusters.of(new RaftBackend())
            .create(3, Map.of("request.deadline", "20s", "failureDetection", failureDetection));
    client = cluster.connect("catalog", Map.of());
    client.createTopic("first", 1, 3).get();
  }

  @AfterEach
  void stopCluster() {
    CodeInjectionForTesting.remove(ON_APPEND);
    cluster.close();
  }

  /**
   * Two of three nodes know of a topic, and one of those two is emptied. The emptied node must not
   * vote for the third node, which does not know of the topic. The emptied node votes again once it
   * has copied the catalog's log from a leader.
   */
  @Test
  void shouldNotVoteInTheCatalogAfterItsDirectoryWasEmptied() throws Exception {
    // given a topic that the third node has not heard of
    startCluster("600ms");
    List<NodeId> nodes = cluster.nodes();
    NodeId whole = nodes.get(0);
    NodeId emptied = nodes.get(1);
    NodeId behind = nodes.get(2);
    cluster.kill(behind);
    CompletableFuture<?> unused = client.createTopic("late", PARTITIONS, 1);
    await("the topic to be in the catalog", () -> isKnown("late"));
    cluster.stop(emptied);
    cluster.kill(whole);
    deleteTree(cluster.dataDir(emptied));

    // when the emptied node and the lagging node form a majority
    cluster.start(emptied);
    cluster.start(behind);

    // then they cannot create a topic
    LogClient hasty = cluster.connect("hasty", Map.of("request.deadline", "2s"));
    assertThatExceptionOfType(ExecutionException.class)
        .isThrownBy(() -> hasty.createTopic("undecided", 1, 1).get());

    // and the existing topic is found once the intact node is back
    cluster.start(whole);
    await("the topic to be found again", () -> isKnown("late"));

    // and the emptied node becomes a voter again, so it can be part of the next majority
    for (NodeId node : List.of(emptied, behind)) {
      await(node + " to hear that all have votes", () -> hasVoters(node, 3));
    }
    cluster.kill(whole);
    client.createTopic("decided", 1, 1).get();
  }

  @Test
  void shouldRegainItsVoteAfterACrashHalfwayThroughTheRejoin() throws Exception {
    // given a wiped node that was removed from the voters, and has since copied only the log
    // entries that precede its removal
    startCluster("600ms");
    NodeId other = cluster.nodes().get(0);
    NodeId wiped = cluster.nodes().get(2);
    Path home = cluster.dataDir(wiped);
    await("the first configuration", () -> hasVoters(wiped, 3));
    cluster.kill(wiped);
    Path prefix = Files.move(home, home.resolveSibling("prefix"));
    CodeInjectionForTesting.put(
        ON_APPEND,
        (local, remote, arguments) -> {
          if (local.equals(Names.peer(wiped))) {
            throw new IllegalStateException("the link is cut");
          }
          return true;
        });
    cluster.start(wiped);
    await("the removal", () -> Files.exists(home.resolve("groups.list")));
    for (NodeId node : cluster.nodes()) {
      cluster.kill(node);
    }
    CodeInjectionForTesting.remove(ON_APPEND);
    deleteTree(home);
    Files.move(prefix, home);
    assertThat(hasVoters(other, 2)).as("the removal is complete").isTrue();

    // when
    for (NodeId node : cluster.nodes()) {
      cluster.start(node);
    }

    // then
    await("its vote", () -> hasVoters(other, 3));
    assertThat(cluster.status(wiped).state()).isEqualTo(NodeStatus.State.RUNNING);
  }

  /**
   * A rejoin passes through a joint configuration, in which an election needs a majority of the
   * previous voters too. Two of three nodes are then not enough, if one of them is the wiped node.
   */
  @Test
  void shouldNameThePreviousVoterThatAnUnfinishedRejoinNeeds() throws Exception {
    // given a rejoin whose last configuration entry only the leader has. An election would end the
    // joint configuration, so failure detection is slow enough to ignore a pause of the machine.
    startCluster("3s");
    NodeId wiped = cluster.nodes().get(2);
    List<NodeId> previous = cluster.nodes().subList(0, 2);
    await("the first configuration", () -> hasVoters(wiped, 3));
    keepFollowersInJointConfiguration(catalog(wiped), wiped);
    cluster.kill(wiped);
    deleteTree(cluster.dataDir(wiped));
    cluster.start(wiped);
    await("the joint configuration", () -> isJoining(wiped));
    await("the last configuration", () -> previous.stream().anyMatch(node -> hasVoters(node, 3)));
    NodeId leader = previous.stream().filter(node -> hasVoters(node, 3)).findAny().orElseThrow();

    // when
    cluster.kill(leader);

    // then the client's error names the missing node
    String cause =
        "a voter change is unfinished, and the previous voters [n1, n2] lack a majority:"
            + " no response from ["
            + leader
            + "] (start them";
    LogClient hasty = cluster.connect("hasty", Map.of("request.deadline", "4s"));
    await(
        cause,
        () -> {
          String error =
              assertThatExceptionOfType(ExecutionException.class)
                  .isThrownBy(() -> hasty.createTopic("undecided", 1, 1).get())
                  .actual()
                  .toString();
          return error.contains(cause) && !error.contains("elects nobody");
        });

    // and starting that node completes the rejoin
    CodeInjectionForTesting.remove(ON_APPEND);
    cluster.start(leader);
    for (NodeId node : cluster.nodes()) {
      await(node + " to hear that all have votes", () -> hasVoters(node, 3));
    }
    client.createTopic("decided", 1, 3).get();
  }

  /**
   * Lets both followers store the joint configuration that adds the wiped node, but not the
   * configuration that ends it. The wiped node gets its entry first, because otherwise the leader
   * could send it both entries in one request.
   */
  private void keepFollowersInJointConfiguration(RaftGroupId catalog, NodeId wiped) {
    AtomicLong jointIndex = new AtomicLong(Long.MAX_VALUE);
    CodeInjectionForTesting.put(
        ON_APPEND,
        (local, remote, arguments) -> {
          AppendEntriesRequestProto request = (AppendEntriesRequestProto) arguments[1];
          if (!request.getServerRequest().getRaftGroupId().getId().equals(catalog.toByteString())) {
            return true;
          }
          for (LogEntryProto entry : request.getEntriesList()) {
            RaftConfigurationProto voters = entry.getConfigurationEntry();
            if (addsThirdVoter(voters)) {
              jointIndex.accumulateAndGet(entry.getIndex(), Math::min);
              if (!local.equals(Names.peer(wiped)) && !isJoining(wiped)) {
                throw new IllegalStateException("the wiped node goes first");
              }
            } else if (entry.hasConfigurationEntry() && entry.getIndex() > jointIndex.get()) {
              throw new IllegalStateException("the last configuration is dropped");
            }
          }
          return true;
        });
  }

  /**
   * Returns whether the cluster knows a topic. The check appends to a nonexistent partition, which
   * fails with {@code UNKNOWN_PARTITION} only if the topic is known. Each call uses a new client,
   * because clients cache topics.
   */
  private boolean isKnown(String topic) {
    try (LogClient asking = cluster.connect("asking", Map.of("request.deadline", "2s"))) {
      asking.open(topic, PARTITIONS).append(new byte[1]).get();
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException e) {
      return e.getCause() instanceof LogException known
          && known.code() == ErrorCode.UNKNOWN_PARTITION;
    } catch (StartException e) {
      return false;
    }
  }

  /**
   * Whether a node's catalog has the given number of voters. A joint configuration does not count,
   * because it still depends on the previous voters.
   */
  private boolean hasVoters(NodeId node, int count) {
    return configuration(node)
        .filter(voters -> voters.getPeersCount() == count && voters.getOldPeersCount() == 0)
        .isPresent();
  }

  private boolean isJoining(NodeId node) {
    return configuration(node).filter(EmptiedCatalogTest::addsThirdVoter).isPresent();
  }

  private static boolean addsThirdVoter(RaftConfigurationProto voters) {
    return voters.getOldPeersCount() == 2 && voters.getPeersCount() == 3;
  }

  /** The newest configuration in a node's catalog. */
  private Optional<RaftConfigurationProto> configuration(NodeId node) {
    Path groups = cluster.dataDir(node).resolve("groups");
    try {
      return new StoredLog(groups.resolve(catalog(node).getUuid().toString())).lastConfiguration();
    } catch (IOException e) {
      return Optional.empty(); // A file is being renamed. The next call will find it.
    }
  }

  private RaftGroupId catalog(NodeId node) throws IOException {
    List<String> identity = Files.readAllLines(cluster.dataDir(node).resolve("identity"));
    return Names.catalog(identity.get(identity.size() - 1).split(" ", -1)[1]);
  }
}
