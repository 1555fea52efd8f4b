package io.rvi.bench.cli;

import io.rvi.bench.cli.internal.Terminal;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.report.RunJson;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.BundleWriter;
import io.rvi.bench.result.Section;
import java.util.function.Supplier;

/**
 * Keeps the partial bundle when the process is told to end (Ctrl-C): writes what was found so far
 * and leaves the bundle marked. The lab ends its processes by a hook of its own.
 */
final class ShutdownHandler {
  private final Terminal terminal;
  private final BundleWriter writer;
  private final Supplier<Findings> findings;
  private final RunProgress progress;
  private final WorkDirectory workPlace;
  private final String resumeCommand;
  private final Thread hook;
  private volatile boolean happened;

  ShutdownHandler(
      Terminal terminal,
      BundleWriter writer,
      Supplier<Findings> findings,
      RunProgress progress,
      WorkDirectory workPlace,
      String resumeCommand) {
    this.terminal = terminal;
    this.writer = writer;
    this.findings = findings;
    this.progress = progress;
    this.workPlace = workPlace;
    this.resumeCommand = resumeCommand;
    this.hook = new Thread(this::keep, "keep-partial-bundle");
  }

  /** Whether shutdown has begun. This is true before any hook runs. */
  static boolean isProcessEnding() {
    try {
      Runtime.getRuntime().removeShutdownHook(new Thread(() -> {}));
      return false;
    } catch (IllegalStateException e) {
      return true;
    }
  }

  void arm() {
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** Whether the run came to its end without being interrupted. */
  boolean disarm() {
    try {
      return Runtime.getRuntime().removeShutdownHook(hook) && !happened;
    } catch (IllegalStateException e) {
      return false; // the process is ending, so the hook runs or ran
    }
  }

  private void keep() {
    happened = true;
    progress.silence();
    try {
      writer.add(Section.RAW, "findings.json", RunJson.write(findings.get()));
      writer.abandon("it was interrupted");
      terminal.say("");
      terminal.complain(
          "interrupted; the partial bundle is kept and marked incomplete: " + writer.directory());
      terminal.say("To continue, run:");
      terminal.say("  " + resumeCommand);
    } catch (BundleException | RuntimeException e) {
      terminal.complain("interrupted; could not update the partial bundle: " + e.getMessage());
    }
    workPlace.closeOnceEmpty();
  }
}
