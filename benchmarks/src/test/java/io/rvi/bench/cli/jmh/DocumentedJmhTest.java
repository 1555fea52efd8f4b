package io.rvi.bench.cli.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.docs.DocumentedCommand;
import io.rvi.bench.docs.Question;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.experiment.jmh.JmhPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks that the JMH commands in the manual can be parsed, and that their benchmarks and
 * parameters exist. Those of {@code results/reproduce} must plan what their bundles ran.
 */
@Tag("slow")
final class DocumentedJmhTest {
  static Stream<DocumentedCommand> commands() throws IOException {
    return DocumentedCommand.all().stream().filter(command -> command.name().equals("jmh"));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void shouldAcceptADocumentedCommandWithoutWarnings(DocumentedCommand command) throws Exception {
    List<String> arguments = command.options();
    Path file = JmhOptions.removeFile(arguments);

    JmhOptions options = new JmhOptions(arguments);

    assertThat(options.configure(file, command.environment(), true)).as("%s", command).isEmpty();
    List<String> warnings = new ArrayList<>();
    var unused = Preflight.plan(options, new Selection(options), warnings::add);
    assertThat(warnings).as("%s", command).isEmpty();
  }

  static Stream<Question> published() throws IOException {
    return Question.published().stream().filter(Question::isJmh);
  }

  @ParameterizedTest
  @MethodSource("published")
  void shouldPlanWhatThePublishedBundleRan(Question question) throws Exception {
    List<String> arguments = new ArrayList<>(question.options());
    Path file = JmhOptions.removeFile(arguments);
    JmhOptions options = new JmhOptions(arguments);
    Selection selection = new Selection(options);
    options.configure(file, Map.of(), true);
    PlannedCommand planned = Preflight.plan(options, selection, warning -> {});

    Map<String, String> files = new JmhSettings(planned, null).stored().files();

    Bundle bundle = question.bundle();
    assertThat(measurements(files.get(JmhPlan.FILE), options))
        .isEqualTo(measurements(bundle.read("config/" + JmhPlan.FILE), options));
    assertThat(files.getOrDefault(RunFiles.COMMAND, "").strip().split(" ", -1))
        .containsSubsequence(bundle.read("config/" + RunFiles.COMMAND).strip().split(" ", -1));
  }

  /** Returns a plan without how its cells were chosen, which follows the release's defaults. */
  private static JsonNode measurements(@Nullable String json, JmhOptions options) {
    ObjectNode plan = Question.parsePlan(Objects.requireNonNull(json));
    plan.remove(List.of("version", "changedParameters"));
    if (options.isDefault()) {
      mergeCounts(plan);
    }
    plan.findValues("params").forEach(one -> ((ObjectNode) one).remove(Combination.DEPLOYMENTS));
    // The published bundle predates these parameters, and ran with their defaults.
    Map<String, String> added =
        Map.of(
            "partitions",
            "1",
            "producers",
            "1",
            "consumers",
            "0",
            "arrivals",
            "constant",
            "extraSeconds",
            "0",
            "latencyBaseline",
            "true");
    for (JsonNode params : plan.findValues("params")) {
      added.forEach(
          (name, usual) -> {
            if (params.path(name).asString("").equals(usual)) {
              ((ObjectNode) params).remove(name);
            }
          });
    }
    return plan;
  }

  /**
   * The published bundle had a trial for each flush class, so only the counted cells must agree.
   */
  private static void mergeCounts(ObjectNode plan) {
    List<JsonNode> all = plan.path("combinations").valueStream().toList();
    Predicate<JsonNode> isPaired = one -> one.path("params").has(Combination.BACKENDS);
    plan.putArray("combinations").addAll(all.stream().filter(isPaired).toList());
    all.stream()
        .filter(isPaired.negate())
        .flatMap(one -> one.path("cells").valueStream())
        .sorted(Comparator.comparing(JsonNode::toString))
        .forEach(plan.putArray("counted")::add);
  }
}
