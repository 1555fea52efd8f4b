package io.rvi.bench.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.finding.Findings;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the layout of a bundle's findings file. */
@Tag("slow")
final class RunFilesTest {
  @Test
  void shouldStoreEachFindingWholeOnOneLine() throws IOException {
    String indented =
        Files.readString(Checkout.bundle("20261226T083233Z-a03e4f2d").resolve(RunFiles.FINDINGS));
    Findings findings = RunFiles.read(indented, Findings.class);

    String text = RunFiles.writeCompact(findings);

    assertThat(RunFiles.read(text, Findings.class)).isEqualTo(findings);
    assertThat(text.lines().filter(line -> line.matches(" +\\{.*},?")))
        .hasSize(findings.cells().size() + findings.baselines().size() + findings.outages().size());
    assertThat(text.length()).isLessThan(indented.length() * 2 / 3);
  }
}
