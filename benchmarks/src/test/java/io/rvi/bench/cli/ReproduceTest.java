package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.cli.internal.ExitCode;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the script that repeats the published results, without starting its clusters. */
@Tag("slow")
final class ReproduceTest {
  private static final Path SCRIPT = Checkout.RESULTS.resolve("reproduce");
  private static final Pattern QUESTION =
      Pattern.compile("(?m)^([a-z-]+) +(\\d+) +(?:run|jmh) (.+)$");

  /** The factor by which a stated duration may differ from the planned one. */
  private static final double TIME_WITHIN = 1.25;

  /** One line of the script. */
  record Question(String name, int minutes, List<String> options) {}

  static List<Question> questions() throws IOException {
    return QUESTION
        .matcher(Files.readString(SCRIPT))
        .results()
        .map(
            line ->
                new Question(
                    line.group(1),
                    Integer.parseInt(line.group(2)),
                    Stream.of(line.group(3).split(" ", -1))
                        .map(word -> word.endsWith(".yaml") ? inCheckout(word) : word)
                        .toList()))
        .toList();
  }

  private static String inCheckout(String file) {
    return Checkout.ROOT.resolve(file).toString();
  }

  @ParameterizedTest
  @MethodSource("questions")
  void shouldPlanACitableRunOfTheStatedLength(Question question) {
    String plan =
        new Shell().run(0, Stream.concat(Stream.of("plan"), question.options().stream()).toArray());

    Matcher minutes = Pattern.compile("about (\\d+) min").matcher(plan);
    assertThat(minutes.find()).as(plan).isTrue();
    assertThat(Double.parseDouble(minutes.group(1)) / question.minutes())
        .as(minutes.group())
        .isBetween(1 / TIME_WITHIN, TIME_WITHIN);
    assertThat(plan).contains("can be cited");
  }

  @Test
  void shouldRepeatTheReadmeWithinTwoHours() throws IOException {
    List<String> names =
        List.of(
            Files.readString(SCRIPT)
                .replaceFirst("(?s).*''\\) set -- (.*?) ;;.*", "$1")
                .split(" ", -1));

    List<Question> asked = questions().stream().filter(one -> names.contains(one.name())).toList();

    assertThat(asked).hasSameSizeAs(names);
    assertThat(asked.stream().mapToInt(Question::minutes).sum()).isLessThanOrEqualTo(120);
  }

  @Test
  void shouldUseEveryPlan() throws IOException {
    try (Stream<Path> plans = Files.list(Checkout.RESULTS.resolve("plans"))) {
      assertThat(questions().stream().flatMap(one -> one.options().stream()))
          .containsAll(plans.map(Path::toString).toList());
    }
  }

  @Test
  void shouldListTheQuestionsBeforeItStartsAnyIfOneIsUnknown() throws Exception {
    Process script =
        new ProcessBuilder(SCRIPT.toString(), "counts", "absent").redirectErrorStream(true).start();

    String output = new String(script.getInputStream().readAllBytes(), UTF_8);

    assertThat(script.waitFor()).as(output).isEqualTo(ExitCode.USAGE);
    assertThat(output)
        .contains("no question 'absent'")
        .endsWith(String.join(" ", questions().stream().map(Question::name).toList()) + "\n");
  }
}
