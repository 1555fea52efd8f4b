package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.Conditions;
import io.rvi.bench.analysis.Conditions.Standing;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Validity;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class DecisionMarkdownTest {
  private static final String CONFIG =
      """
      {
        "backend" : { "value" : "<script>alert(1)</script>", "origin" : "command line" },
        "seed" : { "value" : "1", "origin" : "default" }
      }
      """;
  private static final String ENVIRONMENT =
      """
      {
        "machine" : { "processors" : 2, "processorModel" : "model", "memoryBytes" : 8589934592 },
        "system" : { "name" : "Linux", "version" : "6", "architecture" : "amd64" },
        "jvm" : { "name" : "VM", "version" : "17" },
        "disk" : { "fileSystem" : "tmpfs", "inMemory" : true },
        "source" : { "commit" : null, "note" : "not run from a git checkout" }
      }
      """;

  @Test
  void shouldShowStampConditionsLimitsAndIds() {
    String text = text();

    assertThat(text)
        .contains("**PREVIEW: ", "The bundle as a whole is DEGRADED.")
        .contains("## Method, limits and marks")
        .contains("tmpfs, in memory: fsync costs nothing here")
        .contains("rvi:0123456789ab#")
        .contains("| 0.412 ms");
  }

  @Test
  void shouldShowTextOfTheConfigurationAsText() {
    assertThat(text()).doesNotContain("<script>").contains("&lt;script&gt;");
  }

  @ParameterizedTest
  @ValueSource(strings = {"en-US", "de-DE", "fr-FR", "ar-EG", "tr-TR"})
  void shouldBeTheSameBytesInEveryLocale(String tag) {
    String expected = text();
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag(tag));
      assertThat(text()).isEqualTo(expected);
    } finally {
      Locale.setDefault(before);
    }
  }

  @Test
  void shouldGiveEveryNumberOfTheTableAnId() {
    List<CitedFigure> figures = Samples.figures(Samples.table(Samples.row("isr", 3, 2, null)));

    String text = file(ReportFiles.HTML);
    assertThat(figures).hasSize(15).allMatch(figure -> text.contains(figure.id().toString()));
    assertThat(figures)
        .filteredOn(figure -> figure.value() == null)
        .allSatisfy(figure -> assertThat(figure.note()).isNotBlank());
  }

  @Test
  void shouldReadATableBackAsItWasWritten() {
    DecisionTable table =
        Samples.table(Samples.row("isr", 3, 2, null), Samples.row("raft", 3, 1, 1));

    assertThat(RunFiles.read(RunFiles.write(table), DecisionTable.class)).isEqualTo(table);
  }

  @Test
  void shouldListTheHostsOfARemoteRun() {
    String environment =
        """
        {
          "machine": {"processors": 2, "processorModel": "model", "cpuQuota": 1.5},
          "linkOverhead": {"medianUs": 40.6},
          "calibration": {"loopback": {"shares": [0.5, 0.999], "quantilesUs": [99.5, 200], "count": 7}},
          "hosts": {
            "sharedKernels": [["a", "b"]],
            "client": {"zone": "z1", "inPod": true},
            "machines": [
              {"name": "a", "zone": "z1", "cuts": "iptables",
               "calibration": {"fsync": {"shares": [0.5], "quantilesUs": [300]}},
               "environment": {"disk": {"fileSystem": "tmpfs", "inMemory": true}, "jvm": {"version": "17.0.1"}}},
              {"name": "b", "zone": "z1", "environment": {}}
            ],
            "roundTrips": [
              {"from": "client", "to": "a", "times": {"shares": [0.5], "quantilesUs": [90]}},
              {"from": "client", "to": "b", "times": {"shares": [0.5], "quantilesUs": [80]}}
            ]
          }
        }
        """;

    assertThat(listed(environment))
        .containsSubsequence(
            "client machine 2 processors (model), CPU quota 1.5, 0 MiB",
            "placement 2 hosts (a, b share a kernel), one per node",
            "shared zones z1",
            "clients in one pod in zone z1, nearest to b",
            "tmpfs, in memory: fsync costs nothing here; Java 17.0.1; fsync p50 300.0 us; cuts by iptables",
            "round trip, client to a p50 90.0 us",
            "data in memory true",
            "median round trip 100us",
            "calibration: round trip between hosts p50 99.5 us, p99.9 200.0 us; of 7",
            "round trip beyond the link delay 41us");
  }

  @Test
  void shouldNotTakeTheClientsDiskForThatOfAnExistingCluster() {
    assertThat(listed("{\"attached\": true, \"disk\": {\"inMemory\": true}}"))
        .contains("client machine", "placement existing clusters, from one client machine")
        .doesNotContain("in memory");
  }

  private static String listed(String environment) {
    Standing standing = new Standing("id", "0123456789abcdef", Validity.VALID, List.of());
    DecisionTable table = Samples.table(Samples.row("isr", 3, 2, 2));
    Conditions conditions = Samples.conditions(standing, CONFIG, environment);
    return Samples.page(Samples.data(table, Samples.figures(table), conditions))
        .expectFirst("table:contains(load average at start)")
        .text();
  }

  private static String text() {
    return file(ReportFiles.MARKDOWN) + file(ReportDocument.REFERENCE);
  }

  private static String file(String name) {
    Standing standing =
        new Standing("id", "0123456789abcdef", Validity.DEGRADED, List.of("preview"));
    DecisionTable table =
        Samples.table(
            Samples.row("isr", 2, 1, 1),
            Samples.row("isr", 3, 2, 2),
            Samples.row("raft", 2, 0, 0),
            Samples.row("raft", 3, 1, 1));
    Conditions conditions = Samples.conditions(standing, CONFIG, ENVIRONMENT);
    return Samples.file(Samples.data(table, Samples.figures(table), conditions), name);
  }
}
