package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.docs.Question;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the script that repeats the published results, without starting its clusters. */
@Tag("slow")
final class ReproduceTest {
  @ParameterizedTest
  @MethodSource("io.rvi.bench.docs.Question#all")
  void shouldPlanACitableRunOfTheStatedLength(Question question) {
    Stream<String> command = question.isJmh() ? Stream.of("plan", "jmh") : Stream.of("plan");

    String plan = new Shell().run(0, Stream.concat(command, question.options().stream()).toArray());

    assertThat(plan)
        .contains(" takes " + question.fastMinutes() + " to " + question.slowMinutes() + " min on");
    assertThat(plan).contains("can be cited");
  }

  @Test
  void shouldAnnounceTheReadmesTimeAndTakeUnderTwoHoursOnFastCores() throws IOException {
    int fast = Question.ofReadme().stream().mapToInt(Question::fastMinutes).sum();
    int slow = Question.ofReadme().stream().mapToInt(Question::slowMinutes).sum();

    assertThat(fast).isBetween(1, 120);
    assertThat(Files.readString(Checkout.ROOT.resolve("README.md")))
        .contains(fast + " to " + slow + " minutes");
  }

  @Test
  void shouldUseEveryPlan() throws IOException {
    try (Stream<Path> plans = Files.list(Checkout.RESULTS.resolve("plans"))) {
      assertThat(Question.all().stream().flatMap(one -> one.options().stream()))
          .containsAll(plans.map(Path::toString).toList());
    }
  }

  @Test
  void shouldListTheQuestionsBeforeItStartsAnyIfOneIsUnknown() throws Exception {
    Process script =
        new ProcessBuilder(Question.SCRIPT.toString(), "counts", "absent")
            .redirectErrorStream(true)
            .start();

    String output = new String(script.getInputStream().readAllBytes(), UTF_8);

    assertThat(script.waitFor()).as(output).isEqualTo(ExitCode.USAGE);
    assertThat(output)
        .contains("no question 'absent'")
        .endsWith(String.join(" ", Question.all().stream().map(Question::name).toList()) + "\n");
  }
}
