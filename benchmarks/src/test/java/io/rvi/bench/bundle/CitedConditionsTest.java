package io.rvi.bench.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.report.FigureBasis;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Checks each published citation against its id and its run's parity sheet. */
@Tag("slow")
final class CitedConditionsTest {

  private static final Pattern DESIGN =
      Pattern.compile(
          "(?:for|relative to) (a baseline|\\w+)((?: \\((?:[^()]|\\((?:ZAB|Multi-Paxos)\\))*\\)| of bare sockets [a-z ]+)?),"
              + " (\\d+) replicas?, (with(?:out)?) fsync");

  @Test
  void shouldNameOnlyTheSystemTransportAndFsyncOfEachFigure() throws IOException {
    int checked = 0;
    for (String id : new BundleIndex(Checkout.RESULTS).published().orElseThrow()) {
      Bundle bundle = Bundle.open(Checkout.bundle(id));
      FigureBasis basis = new FigureBasis(bundle);
      JsonNode parity = Json.parse(bundle.read("config/parity.json"));
      for (CitedFigure figure : bundle.figures()) {
        if (!basis.subject(figure).isEmpty() || figure.forks() > 0) {
          check(figure.id(), basis.citation(figure), parity);
          checked++;
        }
      }
    }
    assertThat(checked).isGreaterThan(15_000);
  }

  private static void check(FigureId id, String citation, JsonNode parity) {
    List<MatchResult> designs = DESIGN.matcher(citation).results().toList();
    assertThat(designs).as(citation).isNotEmpty();
    boolean isBaseline =
        id.cell().startsWith("floor-")
            || id.metric().matches("(\\w+\\.)?floor\\..*|.*\\.baseline")
            || (id.experiment().equals("floor") && !id.metric().matches(".*(ratio|overhead)"));
    MatchResult own = designs.get(0);
    assertThat(own.group(1))
        .as(citation)
        .isEqualTo(isBaseline ? "a baseline" : id.cell().split("-", 2)[0]);
    assertThat(id.cell()).as(citation).contains("-n" + own.group(3) + "-");
    assertThat(own.group(4).equals("without")).as(citation).isEqualTo(id.cell().contains("-none-"));

    boolean isGrpc = parity.at("/transport/raft").asString("").startsWith("gRPC");
    for (MatchResult design : designs) {
      assertThat(design.group(2).replaceFirst(".*, on (.*)\\)|.*", "$1"))
          .as(citation)
          .isEqualTo(!design.group(1).equals("raft") ? "" : isGrpc ? "gRPC" : "framed TCP");
    }
    for (MatchResult other :
        Pattern.compile("against-(isr|raft|kafka|etcd|baseline)(-flush-none)?")
            .matcher(id.metric())
            .results()
            .toList()) {
      assertThat(designs).as(citation).hasSize(2);
      assertThat(designs.get(1).group(1)).as(citation).endsWith(other.group(1));
      assertThat(other.group(2) == null || designs.get(1).group(4).equals("without"))
          .as(citation)
          .isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          rvi:cf78e5c97074 | jmh/raft-n3-none-1024/LatencyByReplicas.floor.p50 | for a baseline of bare sockets and files that waits for a majority, 3 replicas
          rvi:831fa4dd2a93 | ratio/kafka-n3-m2-none-1024/p50.against-isr | relative to isr (rvi's own implementation, not Kafka), 3 replicas, without fsync, min.insync.replicas=2
          rvi:831fa4dd2a93 | latency/raft-n3-group-1024/append.response.p50 | 100 appends/s, one host, AMD EPYC
          rvi:831fa4dd2a93 | durability/raft-n3-none-1024/acker-with-laggards.lost.by-payload | 9006 of 10903 records
          rvi:827fcd2da8ff | rate/raft-n3-group-1024/1000.held | 4 of 5 trials
          rvi:b4fe59cf028d | cost/in-sync-w2/replicas | (ISR at min ISR 1, sized for 2 crashes)
          rvi:25d3670868ee | slow/raft-n3-none-1024/delay-5ms.p50.settled.against-isr | a slow follower (delay-5ms)
          """)
  void shouldBeTrueWithoutTheId(String key, String id, String words) throws Exception {
    Bundle bundle = new BundleShelf(Checkout.released()).find(key);
    CitedFigure figure =
        bundle.figures().stream()
            .filter(one -> one.id().equals(FigureId.parse(id)))
            .findFirst()
            .orElseThrow();

    assertThat(new FigureBasis(bundle).citation(figure)).contains(words).doesNotContain("another");
  }
}
