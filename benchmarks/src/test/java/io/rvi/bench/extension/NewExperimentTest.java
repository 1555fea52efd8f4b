package io.rvi.bench.extension;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.extension.firstappend.FirstAppendExperiment;
import io.rvi.bench.figure.ResultId;
import io.rvi.bench.report.Analysis;
import io.rvi.bench.testing.Reports;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that one package and one registration are enough to make an experiment available in every
 * command.
 */
@Tag("slow")
@Tag("thorough")
final class NewExperimentTest {
  private static final String OPTIONS =
      " -P experiment=first-append -P firstAppends=7 -P backend=memory -P topology=embedded"
          + " -P replicas=1,3";
  private static final String FIGURE = "first-append/memory-n3-group-1024/length";

  @TempDir Path temp;

  @Test
  void shouldAppearInPlanReportVerifyAndCite() throws Exception {
    Path jar = Rvi.jar(temp.resolve("new.jar"), Analysis.class, FirstAppendExperiment.class);
    Rvi rvi = new Rvi(temp, List.of(jar));

    assertThat(rvi.run(0, "plan --verbose" + OPTIONS))
        .contains(
            "1. memory-n1-group-1024 and memory-n3-group-1024 under first-append, repetition 1, 7 appends")
        .contains("length = 1 records");
    assertThat(
            rvi.run(
                0,
                "plan -P experiment=first-append -P topology=hosts -P hosts=a,b,c -P replicas=3"))
        .contains("under first-append");
    assertThat(rvi.run(0, "run" + OPTIONS)).contains("First appends");

    Bundle bundle = rvi.bundle();
    assertThat(bundle.read("report/report.html")).contains("First appends", FIGURE);
    assertThat(Reports.markdown(bundle)).contains("First appends");
    String id = "rvi:" + bundle.digest().orElseThrow().substring(0, ResultId.HEX_DIGITS);
    assertThat(rvi.run(0, "cite " + id + "#" + FIGURE))
        .contains("7 records", "1 trial on 1 cluster", "3 replicas", "one append at a time");
    assertThat(rvi.run(0, "show " + id + "#" + FIGURE)).contains("Records in a fresh topic");
    rvi.run(0, "verify " + id);
    // Without the experiment on the class path, verify cannot recompute the figure. The checksums
    // still match, so the missing experiment is the only reason for this failure.
    assertThat(new Rvi(temp, List.of()).run(8, "verify " + id)).contains("derived/curves.json");
  }
}
