package io.rvi.bench.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.docs.DocumentedCommand;
import io.rvi.bench.docs.Question;
import io.rvi.bench.internal.experiments.jmh.JmhPlan;
import io.rvi.bench.internal.stored.RunFiles;
import io.rvi.bench.result.Bundle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the JMH commands in the manual can be parsed, and that their benchmarks and
 * parameters exist. Those of {@code results/reproduce} must plan what their bundles ran.
 */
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
    assertThat(Preflight.prepare(options, new Selection(options))).as("%s", command).isEmpty();
  }

  static Stream<Question> published() throws IOException {
    return Question.published().stream().filter(Question::isJmh);
  }

  @ParameterizedTest
  @MethodSource("published")
  void shouldPlanWhatThePublishedBundleRan(Question question, @TempDir Path work) throws Exception {
    JmhOptions options = new JmhOptions(question.options());
    Selection selection = new Selection(options);
    options.configure(null, Map.of(), true);
    Preflight.prepare(options, selection);

    Map<String, String> files =
        new JmhSettings(options, selection, null).planned(List.of(), work).files();

    Bundle bundle = question.bundle();
    assertThat(files)
        .containsEntry(JmhPlan.FILE, bundle.read("config/" + JmhPlan.FILE))
        .containsEntry(RunFiles.COMMAND, bundle.read("config/" + RunFiles.COMMAND));
  }
}
