package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.report.Analyses;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.run.BundleSession;
import io.rvi.bench.testing.Checkout;
import io.rvi.bench.verify.RunVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests {@code verify} on JMH bundles that were changed and then sealed again, so that all their
 * hashes match.
 */
@Tag("slow")
final class JmhVerifyTest {
  private static final String FAILURES = "20261230T135159Z-61d5a8ac";
  private static final String LATENCY = "20261230T135718Z-61dee558";

  @TempDir private Path temp;

  @ParameterizedTest
  @CsvSource({
    LATENCY + ", isr.n3.p50 raft.n5.p50.against-isr",
    FAILURES + ", permanentLoss permanentLossFull lost"
  })
  void shouldRefuseAPublishedScoreThatContradictsItsSamples(String id, String labels)
      throws IOException {
    assertRefusesRaised(Checkout.bundle(id), labels.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({
    "FailuresTolerated -p resumeMaxMs=500 -p lossRecords=0 -wi 1, writesResumeAfter",
    "OpenLoopLatency -p seconds=6 -p ratePerSecond=10 -p warmUpSeconds=0 -p floorSeconds=0, p50",
    "LatencyByReplicas -p seconds=6 -p ratePerSecond=10 -p warmUpSeconds=0 -bs 2 -p flush=group, memory.n2.p50",
    "LatencyByReplicas -p seconds=6 -p ratePerSecond=10 -p warmUpSeconds=0 -p flush=none+group, memory.n2.group.p50"
  })
  @Tag("thorough")
  void shouldRefuseANewScoreThatContradictsItsTrial(String benchmark, String label)
      throws IOException {
    String options =
        " -f 0 -p backend=memory -p replicas=2 -p topology=embedded -p dataDir=DIR/data -p rawDir=DIR/raw -p output=DIR/own";
    Typed run =
        Typed.rvi(("jmh " + benchmark + options.replace("DIR", temp.toString())).split(" ", -1));
    assertThat(run.code()).as(run.err()).isZero();

    assertRefusesRaised(new BundleShelf(temp.resolve("own")).directories().get(0), label);
  }

  @Test
  void shouldPoolTheP99OfForksThatAreTooShortForTheirOwn() throws IOException {
    Path published = Checkout.bundle("20270101T163305Z-95a98518");
    String cell = "raft-n3-group-1024";
    List<Long> slowestNs = new ArrayList<>();
    try (Stream<Path> files = Files.walk(published.resolve("raw/jmh"))) {
      for (Path file : files.filter(one -> one.endsWith("findings.json")).toList()) {
        RunFiles.read(Files.readString(file), Findings.class)
            .loads(cell)
            .forEach(load -> slowestNs.addAll(Objects.requireNonNull(load.slowest()).responseNs()));
      }
    }
    slowestNs.sort(Comparator.reverseOrder());
    Bundle bundle = Bundle.open(published);

    // Of 6,000 appends, 60 are slower than the p99.
    assertThat(bundle.figures())
        .filteredOn(one -> one.id().toString().equals("jmh/" + cell + "/LatencyByReplicas.p99"))
        .map(CitedFigure::value)
        .containsExactly(slowestNs.get(60) / 1e6);
    assertThat(new Rederivation(bundle).verify()).isEmpty();
  }

  @Test
  void shouldRefuseSamplesThatContradictTheFindings() throws IOException {
    BundleWriter copy = copy(Checkout.bundle(LATENCY));
    String samples = "jmh/LatencyByReplicas-be4cb60d/f03/isr-n3-none-1024/latency.csv.gz";
    copy.add(
        BundleDirectory.RAW, samples, Files.readAllBytes(copy.raw(samples.replace("isr", "raft"))));

    assertThat(sealAndVerify(copy)).singleElement().asString().contains(samples + ": quantile 0.5");
  }

  @Test
  void shouldRefuseASampledMedianThatContradictsItsHistogram() throws IOException {
    String command =
        "jmh AppendLatency -f 0 -wi 0 -i 1 -r 200ms -p backend=memory -p replicas=1 -p topology=embedded -p dataDir=DIR/data -p output=DIR/own";
    Typed run = Typed.rvi(command.replace("DIR", temp.toString()).split(" ", -1));
    assertThat(run.code()).as(run.err()).isZero();
    Path own = new BundleShelf(temp.resolve("own")).directories().get(0);
    assertThat(new Rederivation(Bundle.open(own)).verify()).isEmpty();

    BundleWriter copy = copy(own);
    JsonNode results = Json.parse(Files.readString(copy.raw("jmh.json")));
    ((ObjectNode) results.at("/0/primaryMetric/scorePercentiles")).put("50.0", 1e-9);
    copy.add(BundleDirectory.RAW, "jmh.json", Json.text(results));

    assertThat(sealAndVerify(copy)).singleElement().asString().contains("histogram");
  }

  @Test
  void shouldRefuseAValidBundleFromWhichAForkWasRemoved() throws IOException {
    BundleWriter copy = copy(Checkout.bundle(LATENCY));
    RunVerdict ofAllForks = Analyses.judge(data(copy), "jmh", false);
    JsonNode results = Json.parse(Files.readString(copy.raw("jmh.json")));
    results.findValues("rawData").forEach(forks -> ((ArrayNode) forks).remove(0));
    copy.add(BundleDirectory.RAW, "jmh.json", Json.text(results));

    assertThat(sealAndVerify(copy, ofAllForks))
        .singleElement()
        .asString()
        .contains("lacks a planned fork");
  }

  /**
   * Increases the first value of each named result, and asserts that {@code verify} reports exactly
   * those results.
   */
  private void assertRefusesRaised(Path bundle, String... labels) throws IOException {
    BundleWriter copy = copy(bundle);
    JsonNode results = Json.parse(Files.readString(copy.raw("jmh.json")));
    for (String label : labels) {
      ArrayNode fork = (ArrayNode) results.at("/0/secondaryMetrics/" + label + "/rawData/0");
      fork.set(0, fork.path(0).asDouble() + 1);
    }
    copy.add(BundleDirectory.RAW, "jmh.json", Json.text(results));

    assertThat(sealAndVerify(copy))
        .map(line -> line.replaceFirst("raw/jmh.json: (\\S+) does not follow from .*", "$1"))
        .containsExactlyInAnyOrder(labels);
  }

  private BundleWriter copy(Path from) throws IOException {
    BundleWriter copy =
        BundleWriter.create(
            temp.resolve("copies"), Instant.EPOCH, Files.readAllBytes(from.resolve(RunFiles.PLAN)));
    for (BundleDirectory section :
        List.of(BundleDirectory.CONFIG, BundleDirectory.ENV, BundleDirectory.RAW)) {
      String prefix = section.directory() + "/";
      for (String file : Bundle.open(from).files(prefix)) {
        copy.add(section, file.substring(prefix.length()), Files.readAllBytes(from.resolve(file)));
      }
    }
    return copy;
  }

  private static RunData data(BundleWriter copy) throws IOException {
    return new RunData(
        RunFiles.plan(Files.readString(copy.directory().resolve(RunFiles.PLAN))),
        new Findings(List.of(), List.of(), List.of(), true),
        copy.directory());
  }

  private static List<String> sealAndVerify(BundleWriter copy) throws IOException {
    return sealAndVerify(copy, Analyses.judge(data(copy), "jmh", false));
  }

  private static List<String> sealAndVerify(BundleWriter copy, RunVerdict verdict)
      throws IOException {
    Path directory = copy.directory();
    var unused = new BundleSession(directory.resolve(".."), copy).close(run -> verdict, List.of());
    Bundle sealed = Bundle.open(directory);
    assertThat(sealed.verify()).as("hashes").isEmpty();
    assertThat(Typed.rvi("verify", directory.toString()).code()).isNotZero();
    return new Rederivation(sealed).verify();
  }
}
