package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.raft.ratis.VoteFile;
import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.SegmentScanner;
import io.rvi.raft.storage.StoredGroups;
import io.rvi.raft.storage.StoredLog;
import io.rvi.spi.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a replica that cannot store a new log file or vote, as on a full disk. */
@Tag("slow")
final class FailedLogTest {
  private static final String TOPIC = "t";

  /**
   * The number of log file names to block. A log file is named after its first index, so this
   * number must exceed the number of entries that an idle group can log before the next election.
   */
  private static final int FILES = 20;

  private ContractCluster cluster;
  private LogClient client;

  @BeforeEach
  void startCluster() throws Exception {
    cluster = EmbeddedClusters.of(new RaftBackend()).create(3, Map.of("request.deadline", "20s"));
    client = cluster.connect("failed-log", Map.of());
    client.createTopic(TOPIC, 1, 3).get();
    client.open(TOPIC, 0).append(new byte[1]).get();
    await("all to have the record", () -> replicasWith(1) == 3);
  }

  @AfterEach
  void stopCluster() {
    cluster.close();
  }

  @Test
  void shouldFailTheNodeNamingWhatTheDiskSaidAndLetTheOthersGoOn() throws Exception {
    // given a replica that cannot create the log file for the next term
    NodeId leader = leader();
    NodeId broken =
        cluster.nodes().stream().filter(n -> !n.equals(leader)).findFirst().orElseThrow();
    try (Stream<Path> groups = Files.list(cluster.dataDir(broken).resolve("groups"))) {
      for (Path group : groups.toList()) {
        obstruct(group);
      }
    }

    // when the next term begins
    cluster.kill(leader);
    await("the replica to fail", () -> cluster.status(broken).state() == NodeStatus.State.FAILED);

    // then its status reports the disk error in one line
    assertThat(cluster.status(broken).detail())
        .contains(cluster.dataDir(broken).toString())
        .contains("NoSuchFileException")
        .contains("log_inprogress_")
        .doesNotContain("already failed")
        .doesNotContain("\n");

    // and the other nodes accept writes once they form a majority
    cluster.start(leader);
    assertThat(client.open(TOPIC, 0).append(new byte[1]).get().offset()).isEqualTo(1);
  }

  @Test
  void shouldKeepTheStoredVoteAndSaySoWhenTheNextTermCannotBeStored() throws Exception {
    // given a replica that will store its next vote on a full device, whether Ratis or rvi writes
    // the file
    Path full = Path.of("/dev/full");
    assumeTrue(Files.isWritable(full), "needs " + full);
    NodeId leader = leader();
    NodeId broken =
        cluster.nodes().stream().filter(n -> !n.equals(leader)).findFirst().orElseThrow();
    Path vote = VoteFile.in(StoredGroups.home(cluster.dataDir(broken), TOPIC));
    List<Path> temporary =
        List.of(vote.resolveSibling("raft-meta.tmp"), vote.resolveSibling("raft-meta.new"));
    for (Path file : temporary) {
      Files.createSymbolicLink(file, full);
    }
    String stored = Files.readString(vote);

    // when the next term begins
    cluster.kill(leader);
    await("the replica to fail", () -> cluster.status(broken).state() == NodeStatus.State.FAILED);

    // then
    assertThat(cluster.status(broken).detail()).contains("can't store term", vote.toString());
    assertThat(vote).hasContent(stored);

    // and the replica counts towards a majority once its disk has space again
    cluster.kill(broken);
    for (Path file : temporary) {
      Files.deleteIfExists(file);
    }
    cluster.start(broken);
    assertThat(client.open(TOPIC, 0).append(new byte[1]).get().offset()).isEqualTo(1);
  }

  @Test
  void shouldStartWithConfigurationFilesThatAFullDiskHasEmptied() throws Exception {
    for (NodeId node : cluster.nodes()) {
      cluster.kill(node);
      Path home = StoredGroups.home(cluster.dataDir(node), TOPIC);
      Files.write(home.resolve("current/raft-meta.conf"), new byte[0]);
      assertThat(new StoredLog(home).appliedConfiguration().orElseThrow().getPeersCount())
          .isEqualTo(3);
    }

    for (NodeId node : cluster.nodes()) {
      cluster.start(node);
    }

    assertThat(client.open(TOPIC, 0).append(new byte[1]).get().offset()).isEqualTo(1);
  }

  /**
   * Creates dangling symbolic links with the names of the next log files. Ratis sees no such files,
   * but cannot create them either.
   */
  private static void obstruct(Path group) throws IOException {
    List<SegmentFile> files = SegmentFile.of(group);
    SegmentFile newest = files.get(files.size() - 1);
    long next = newest.firstIndex();
    for (SegmentScanner scanner = SegmentScanner.open(newest); scanner.next().isPresent(); ) {
      next++;
    }
    Path nowhere = group.resolve("nowhere").resolve("file");
    for (long index = next; index < next + FILES; index++) {
      Files.createSymbolicLink(newest.path().resolveSibling("log_inprogress_" + index), nowhere);
    }
  }

  private TopicDescription.Partition describe() {
    return client.describe(TOPIC).join().partitions().get(0);
  }

  private NodeId leader() {
    return Waits.awaitLeader(client, TOPIC);
  }

  private long replicasWith(long records) {
    return describe().replicaStates().stream()
        .filter(state -> state.highWatermark() == records)
        .count();
  }
}
