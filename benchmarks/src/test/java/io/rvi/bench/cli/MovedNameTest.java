package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.testing.Checkout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests ids whose bundle is given by a name that a later published run has taken. */
@Tag("slow")
final class MovedNameTest {
  private static final String OLD_FIGURE =
      "#jmh/isr-n3-none-1024/FailuresTolerated.writesResumeAfter.settings=fe249bd3";

  private final Shell rvi = new Shell();

  @Test
  void shouldCiteTheEarlierBundleAndSayThatItIsSuperseded() {
    assertThat(
            rvi.run(
                0, "cite", "FailuresTolerated" + OLD_FIGURE, "-o", Checkout.released().toString()))
        .contains("rvi:40609f2d6d84" + OLD_FIGURE, "superseded by")
        .contains("published bundle 20270103T053615Z-3a9ae349")
        .doesNotContain("20270105T025610Z-39af2df4");
  }

  @Test
  void shouldNotLookBeyondABundleThatIsNamedByItsDigest() {
    rvi.run(
        ExitCode.USAGE,
        "cite",
        "rvi:e4fd136f5115" + OLD_FIGURE,
        "-o",
        Checkout.released().toString());

    assertThat(rvi.errors()).contains("has no figure");
  }
}
