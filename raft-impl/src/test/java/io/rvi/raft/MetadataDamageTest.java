package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a node starts with metadata files that are damaged, missing or in format version 1. */
@Tag("slow")
final class MetadataDamageTest {
  private static final NodeId NODE = new NodeId(1);

  private ContractCluster cluster;
  private Path home;

  @BeforeEach
  void writeDirectory() throws Exception {
    cluster = EmbeddedClusters.of(new RaftBackend()).create(1, Map.of("request.deadline", "20s"));
    home = cluster.dataDir(NODE);
    try (LogClient client = cluster.connect("writer", Map.of())) {
      client.createTopic("t", 1, 1).get();
      client.open("t", 0).append(new byte[1]).get();
    }
    await("both groups to be marked", () -> marks().size() == 2);
    cluster.stop(NODE);
  }

  @AfterEach
  void stopCluster() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"groups.list", "identity", "nodes"})
  void shouldRefuseEveryFlippedBitAndEveryTruncation(String name) throws Exception {
    Path file = home.resolve(name);
    byte[] intact = Files.readAllBytes(file);
    for (int at = intact.length - 1; at >= 0; at--) {
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        byte[] flipped = intact.clone();
        flipped[at] ^= (byte) (1 << bit);
        assertRefused(Files.write(file, flipped));
      }
      assertRefused(Files.write(file, Arrays.copyOf(intact, at)));
    }
    Files.write(file, intact);
    assertServes();
  }

  @Test
  void shouldRefuseADamagedMark() throws Exception {
    Path mark = marks().get(0);

    assertRefused(Files.writeString(mark, Files.readString(mark).replaceAll("0\n$", "1\n")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"groups.list", "nodes"})
  void shouldRefuseAMissingFile(String name) throws Exception {
    Files.delete(home.resolve(name));

    assertRefused(home.resolve(name));
  }

  @Test
  void shouldRefuseAVersion1GroupListWithAnUnknownNode() throws Exception {
    assertRefused(Files.writeString(home.resolve("groups.list"), "created catalog n3\n"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void shouldOpenAndUpgradeFilesOfEarlierVersions(int version) throws Exception {
    List<Path> files = Stream.of("groups.list", "identity", "nodes").map(home::resolve).toList();
    for (Path file : Stream.concat(files.stream(), marks().stream()).toList()) {
      String content = Files.readString(file).replaceFirst("rvi-raft .*\n", "");
      CRC32C checksum = new CRC32C();
      checksum.update(content.getBytes(StandardCharsets.UTF_8));
      String header = "rvi-raft 2 crc32c=" + Long.toHexString(checksum.getValue()) + "\n";
      Files.writeString(file, version == 1 ? content : header + content);
    }

    assertServes();

    assertThat(files).allSatisfy(file -> assertThat(file).content().startsWith("rvi-raft 3 "));
  }

  @Test
  void shouldKeepOutEarlierReleasesEvenIfTheFirstStartFails() throws Exception {
    Path identity = home.resolve("identity");
    Files.writeString(identity, Files.readString(identity).replaceFirst("rvi-raft .*\n", ""));

    assertRefused(Files.writeString(home.resolve("groups.list"), "created catalog n3\n"));

    assertThat(identity).content().startsWith("rvi-raft 3 ");
  }

  private void assertRefused(Path file) {
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> cluster.start(NODE))
        .withMessageContainingAll(file.toString(), "restore it", "check first", "only then empty")
        .withMessageNotContaining("\n")
        .matches(e -> e.kind() == StartException.Kind.STORAGE);
  }

  private void assertServes() throws Exception {
    cluster.start(NODE);
    ReplicatedLog log = cluster.connect("after", Map.of()).open("t", 0);
    assertThat(log.append(new byte[1]).get().offset()).isEqualTo(1);
  }

  private List<Path> marks() {
    try (Stream<Path> files = Files.list(home.resolve("marks"))) {
      return files.filter(file -> !file.toString().endsWith(".new")).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
