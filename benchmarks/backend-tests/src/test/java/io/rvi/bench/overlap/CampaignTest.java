package io.rvi.bench.overlap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.NodeId;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that the campaign fails when it should, using in-memory backends with deliberate flaws.
 */
@Tag("slow")
final class CampaignTest {
  private static final Fault.Kill KILL = new Fault.Kill(new NodeId(1));

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"stores-twice, DUPLICATED", "keeps-one-copy, differs from the served log"})
  void shouldDetectAFlawAndKeepTheEvidence(String backend, String finding) {
    assertThatThrownBy(
            () -> run(backend, List.of(new Step.Inject(KILL, 2_000), new Step.Heal(KILL))))
        .hasMessageContaining(finding)
        .hasMessageContaining(directory.toString());

    assertThat(directory.resolve("schedule.txt")).content().contains("Kill[node=n1]");
    assertThat(directory.resolve("journal.txt")).content().contains("started n1", finding);
    assertThat(directory.resolve("n1.data")).isDirectory();
  }

  @Test
  void shouldRejectARunWithTooLittleTrafficDuringOutages() {
    // The round has so many instant faults that the load cannot send enough requests per fault.
    List<Step> round =
        new ArrayList<>(Collections.nCopies(500, new Step.Inject(new Fault.Transfer(0, 0), 0)));
    round.add(new Step.Inject(KILL, 0));
    round.add(new Step.Heal(KILL));

    assertThatThrownBy(() -> run("memory", round))
        .hasMessageContaining("too few successful requests");
  }

  private void run(String backend, List<Step> round) throws IOException {
    Campaign.run(
        ClusterSpec.of(backend, Layout.NODES.size(), Topology.EMBEDDED),
        List.of(),
        List.of(round),
        List.of(),
        directory);
  }
}
