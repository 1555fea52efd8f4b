package io.rvi.bench.cli;

import io.rvi.bench.config.ConfigFile;
import io.rvi.bench.config.Preset;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.report.RunReport;
import io.rvi.bench.run.Experiments;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.terminal.RunProgress;
import io.rvi.bench.terminal.Terminal;
import io.rvi.bench.verify.RunVerdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a run prints last: its results, their validity, and the command to run next. */
record RunEnding(Terminal terminal, RunConfig config, @Nullable ConfigFile file) {
  /**
   * Whether the run only checks that the installation works. The times of such a run come from cold
   * JVMs and would be misleading.
   */
  boolean isInstallationCheck() {
    return config.preset() == Preset.SMOKE && !config.origin(Experiments.KEY).isUsers();
  }

  private boolean hasResults(RunVerdict verdict) {
    // An installation check shows no times, so it can omit the results if every problem affects
    // only times. If there is any other problem, the results must be shown.
    return !isInstallationCheck()
        || verdict.failure().isPresent()
        || verdict.problems().stream()
            .anyMatch(one -> !one.scope().onlyUnderLoad() && one.mark() != Mark.ONE_JVM);
  }

  /** Prints the summary. */
  void results(RunReport report, RunVerdict verdict) {
    terminal.say("");
    if (hasResults(verdict)) {
      report.summary(RunProgress.width(terminal)).forEach(terminal::print);
    }
  }

  /** Prints the verdict, the report's path and the next command. */
  void verdict(RunVerdict verdict, Path bundle) {
    boolean hasPassed = verdict.failure().isEmpty();
    if (hasResults(verdict)) {
      verdict.linesBelowTable().forEach(this::say);
      if (verdict.validity() == Validity.PREVIEW) {
        say("A preview has too few repetitions for its times to be cited.");
      }
      terminal.say("Report: " + bundle.resolve(Rederivation.HTML_PATH));
      terminal.say("To quote this table: " + ShellCommand.of(List.of("cite", bundle.toString())));
    }
    if (config.preset() == Preset.SMOKE) {
      say(hasPassed ? "The installation works." : "The installation check failed.");
    }
    if (hasPassed && verdict.validity() == Validity.VALID) {
      terminal.say("For a design review with these results: " + review());
    }
    String show = ShellCommand.of(List.of("show", bundle.toString()));
    terminal.say(next().filter(unused -> hasPassed).orElse("Next, for all figures: " + show));
  }

  /**
   * Returns the command for a design review. A review prefers the user's VALID bundles, and takes
   * any missing figures from the published bundles.
   */
  private String review() {
    List<String> arguments = new ArrayList<>(List.of("review", "--to", "review"));
    if (!config.output().toAbsolutePath().equals(Path.of("results").toAbsolutePath())) {
      arguments.addAll(List.of("-o", config.output().toString()));
    }
    return ShellCommand.of(arguments);
  }

  /**
   * Suggests a longer run that measures what this run left out. Returns empty unless the preset is
   * {@code smoke} or {@code brief}.
   */
  private Optional<String> next() {
    return Optional.ofNullable(
        switch (config.preset()) {
          case SMOKE -> "Next, for a first answer: " + ShellCommand.run(Preset.BRIEF, config, file);
          case BRIEF ->
              "Next, for real kills, p99 and throughput: "
                  + ShellCommand.run(Preset.QUICK, config, file);
          default -> null;
        });
  }

  private void say(String text) {
    TextRenderer.wrap(text, RunProgress.width(terminal)).forEach(terminal::say);
  }
}
