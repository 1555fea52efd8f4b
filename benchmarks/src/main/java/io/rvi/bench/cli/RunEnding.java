package io.rvi.bench.cli;

import io.rvi.bench.analysis.internal.engine.RunReport;
import io.rvi.bench.analysis.internal.engine.RunVerdict;
import io.rvi.bench.cli.internal.Terminal;
import io.rvi.bench.config.Preset;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.report.internal.document.TextRenderer;
import io.rvi.bench.result.Validity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a run prints last: its results, what they are good for, and the command to run next. */
record RunEnding(Terminal terminal, RunConfig config) {
  /** Prints the summary. */
  void results(RunReport report) {
    terminal.say("");
    report.summary(RunProgress.width(terminal)).forEach(terminal::print);
  }

  /** Prints the verdict, the report's path and the next command. */
  void verdict(RunVerdict verdict, Path bundle) {
    verdict.lines().forEach(this::say);
    boolean hasPassed = verdict.failure().isEmpty();
    if (config.preset() == Preset.SMOKE) {
      say(hasPassed ? "The installation works." : "The installation check failed.");
    }
    terminal.say("Report: " + bundle.resolve(Rederivation.HTML_PATH));
    terminal.say("To quote this table: " + ShellCommand.of(List.of("cite", bundle.toString())));
    if (hasPassed && verdict.validity() == Validity.VALID) {
      terminal.say("For a design review with these results: " + review());
    }
    String show = ShellCommand.of(List.of("show", bundle.toString()));
    terminal.say(next().filter(unused -> hasPassed).orElse("Next, for all figures: " + show));
  }

  /** A review prefers the user's VALID bundles, and fills their gaps from the published ones. */
  private String review() {
    List<String> arguments = new ArrayList<>(List.of("review", "--to", "review"));
    if (!config.output().toAbsolutePath().equals(Path.of("results").toAbsolutePath())) {
      arguments.addAll(List.of("-o", config.output().toString()));
    }
    return ShellCommand.of(arguments);
  }

  /** The run that answers what a preview leaves open. */
  private Optional<String> next() {
    return Optional.ofNullable(
        switch (config.preset()) {
          case SMOKE ->
              "Next, for a first answer: "
                  + ShellCommand.of(List.of("run", "--preset", Preset.BRIEF.label()));
          case BRIEF ->
              "Next, for fsync, disk losses, p99 and throughput: "
                  + ShellCommand.of(List.of("run"));
          default -> null;
        });
  }

  private void say(String text) {
    TextRenderer.wrap(text, RunProgress.width(terminal)).forEach(terminal::say);
  }
}
