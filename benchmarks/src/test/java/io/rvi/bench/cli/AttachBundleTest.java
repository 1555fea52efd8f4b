package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.attach.AttachPlan;
import io.rvi.bench.attach.Disturbance;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.report.Analyses;
import io.rvi.bench.run.BundleSession;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests reading the bundles that {@code attach} writes. The fixture bundle has version 1 of {@code
 * attach.json}. It comes from a run that killed a broker in a cluster with three replicas and min
 * ISR 3.
 */
@Tag("slow")
final class AttachBundleTest {
  private static final long MS = 1_000_000;

  private String bundle = "";

  @BeforeEach
  void unpack(@TempDir Path directory) throws IOException {
    try (ZipInputStream zip =
        new ZipInputStream(
            Objects.requireNonNull(AttachBundleTest.class.getResourceAsStream("attach-1.zip")))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path path = directory.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(path);
        } else {
          Files.copy(zip, path);
        }
      }
    }
    bundle = directory.resolve("20261231T192627Z-c5bd7522").toString();
  }

  private static String output(String... arguments) {
    Typed typed = Typed.rvi(arguments);
    assertThat(typed.code()).as(typed.err()).isZero();
    return typed.out();
  }

  @Test
  void shouldKeepItsValuesAndLearnThatWritesWaitedForTheHeal() {
    assertThat(output("verify", bundle)).contains("as it was written");
    assertThat(Typed.rvi("report", bundle, "--renew").code()).isZero();

    assertThat(output("show", bundle))
        .contains("16233 ms", "did not resume until the heal", "the fault command started");
  }

  @Test
  void shouldShowNoTheoryAndCreditTheUser() {
    assertThat(output("report", bundle)).contains("./rvi attach").doesNotContain("majority-w1");

    assertThat(output("compare", bundle, bundle, "--all"))
        .contains("fault.stall.max")
        .doesNotContain("cost/");
    assertThat(output("cite", bundle, "--style", "bibtex")).contains("own measurement");
  }

  /**
   * Writes a bundle whose load stalled for 436 ms before a disturbance, and for 2.1 s during it.
   * The disturbance is a watched maintenance if {@code isWatch} is true, and a fault otherwise.
   */
  private String unconfirmed(int version, boolean isWatch) throws IOException {
    Path old = Path.of(bundle);
    String plan = Files.readString(old.resolve(RunFiles.PLAN));
    BundleWriter writer =
        BundleWriter.create(old.resolveSibling("new"), Instant.EPOCH, plan.getBytes(UTF_8));
    for (String file : List.of("parity.json", "resolved.json", RunFiles.COMMAND)) {
      writer.add(
          BundleDirectory.CONFIG, file, Files.readString(old.resolve("config").resolve(file)));
    }
    writer.add(
        BundleDirectory.ENV,
        "environment.json",
        Files.readString(old.resolve("env/environment.json")));
    AttachPlan targets =
        RunFiles.read(Files.readString(old.resolve(RunFiles.ATTACH)), AttachPlan.class);
    writer.add(
        BundleDirectory.CONFIG,
        AttachPlan.FILE,
        RunFiles.write(new AttachPlan(version, targets.targets(), 1_024, null)));

    Disturbance found =
        new Disturbance(
            4_000 * MS,
            9_000 * MS,
            List.of(),
            false,
            isWatch ? null : new Disturbance.Commands(0, 0, true, 0, true),
            0,
            new Disturbance.Course(
                "2026-01-01T00:00Z", null, List.of(), List.of(), null, false, 9_000 * MS));
    writer.add(
        BundleDirectory.RAW,
        "strict/" + AttachPlan.FILE,
        "{\"loads\": [], \"throttled\": false, \"sweep\": [], \"records\": [], \"disturbances\": [%s]}"
            .formatted(RunFiles.write(found)));
    Path raw = writer.raw("strict/f00/" + found.label() + ".csv.gz");
    try (Writer out =
        new OutputStreamWriter(new GZIPOutputStream(Files.newOutputStream(raw)), UTF_8)) {
      out.write("after_last_ns,late_ns,response_ns,outcome\n");
      for (long ms = 0; ms < 9_000; ms += 10) {
        long resumedMs = ms >= 5_000 ? 7_100 : ms >= 3_000 ? 3_436 : 0;
        out.write(
            (ms == 0 ? 0 : 10 * MS) + ",0," + Math.max(1, resumedMs - ms) * MS + ",committed\n");
      }
    }

    var unused =
        new BundleSession(old.resolveSibling("new"), writer)
            .close(run -> Analyses.judge(run, "attach", false), List.of());
    return writer.directory().toString();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldLetAnUnconfirmedStallExceedALimitButNotMeetOne(boolean isWatch) throws IOException {
    String run = unconfirmed(AttachPlan.VERSION, isWatch);

    assertThat(output("show", run)).contains("2100 ms", "unconfirmed");
    assertThat(output("review", run, "--stall", "1s"))
        .containsIgnoringWhitespaces("Ruled out: a stall of 2100 ms");
    assertThat(output("review", run, "--stall", "3s"))
        .containsIgnoringWhitespaces("does not decide the stall limit");
    assertThat(output("verify", run)).contains("as it was written");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldDeriveNoUnconfirmedStallInVersionThree(boolean isWatch) throws IOException {
    assertThat(Bundle.open(Path.of(unconfirmed(3, isWatch))).figures())
        .filteredOn(figure -> figure.id().metric().endsWith(".stall.max"))
        .singleElement()
        .extracting(CitedFigure::value)
        .isNull();
  }
}
