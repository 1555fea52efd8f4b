package io.rvi.bench.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.report.RunJson;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests that the deprecated entry points still work on a bundle from an earlier release. */
@SuppressWarnings("deprecation")
final class FacadesTest {
  private static final Path BUNDLE = Checkout.bundle("20261218T173512Z-b20d1058");

  @Test
  void shouldDeriveTheTablesOfAReleasedBundle() throws IOException {
    Plan plan = RunJson.plan(Files.readString(BUNDLE.resolve(RunJson.PLAN_PATH)));
    Findings found = RunJson.findings(Files.readString(BUNDLE.resolve(RunJson.FINDINGS_PATH)));

    assertThat(Tables.of(plan, found).rows())
        .hasSameSizeAs(RunJson.table(Files.readString(BUNDLE.resolve(RunJson.TABLE_PATH))).rows());
    assertThat(ToleranceTable.of(plan, found).rows()).hasSize(rows("tolerance"));
    assertThat(OutageTable.of(plan, found).rows()).hasSize(rows("outages"));
    assertThat(SlowTable.of(plan, found).rows()).hasSize(rows("slow"));
    assertThat(RateTable.of(plan, found).rows()).hasSize(rows("rates"));
    assertThat(DurabilityTable.of(plan, found).rows()).hasSize(rows("durability"));
    assertThat(Claims.of(plan.withRules(4), found).claims())
        .filteredOn(claim -> claim.id().equals("C19"))
        .extracting(Claims.Claim::verdict)
        .containsExactly("direction confirmed, size refuted");
  }

  private static int rows(String table) throws IOException {
    return Files.readAllLines(BUNDLE.resolve("derived/" + table + ".csv")).size() - 1;
  }
}
