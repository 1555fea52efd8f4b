package io.rvi.bench.cli;

import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.run.ResumeJournal;
import io.rvi.bench.run.TrialRunner;
import io.rvi.bench.run.TrialRunner.Interrupted;
import io.rvi.bench.terminal.RunProgress;
import io.rvi.bench.terminal.Terminal;
import java.io.IOException;

/**
 * Saves the partial bundle when the process is told to exit, for example by Ctrl-C. It writes the
 * findings so far and marks the bundle incomplete. A separate shutdown hook in the lab stops the
 * server processes.
 */
final class ShutdownHandler {
  private final Terminal terminal;
  private final BundleWriter writer;
  private final TrialRunner runner;
  private final ResumeJournal journal;
  private final RunProgress progress;
  private final WorkDirectory workPlace;
  private final String resumeCommand;
  private final Thread hook;
  private volatile boolean happened;

  ShutdownHandler(
      Terminal terminal,
      BundleWriter writer,
      TrialRunner runner,
      ResumeJournal journal,
      RunProgress progress,
      WorkDirectory workPlace,
      String resumeCommand) {
    this.terminal = terminal;
    this.writer = writer;
    this.runner = runner;
    this.journal = journal;
    this.progress = progress;
    this.workPlace = workPlace;
    this.resumeCommand = resumeCommand;
    this.hook = new Thread(this::keep, "keep-partial-bundle");
  }

  void arm() {
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** Removes the hook, and returns whether the run finished without being interrupted. */
  boolean disarm() {
    try {
      return Runtime.getRuntime().removeShutdownHook(hook) && !happened;
    } catch (IllegalStateException e) {
      return false; // The JVM is shutting down, so the hook runs or has run.
    }
  }

  private void keep() {
    happened = true;
    progress.silence();
    try {
      terminal.say("");
      Interrupted found = interrupt();
      writer.add(BundleDirectory.RAW, "findings.json", RunFiles.write(found.findings()));
      writer.abandon("it was interrupted");
      terminal.complain(
          "interrupted; the partial bundle is kept and marked incomplete: " + writer.directory());
      if (found.hasUnfinishedLoss()) {
        journal.delete();
        terminal.complain("records were lost; resuming would hide that, so it is not possible");
      } else {
        terminal.say("To continue, run:");
        terminal.say("  " + resumeCommand);
      }
    } catch (IOException | RuntimeException e) {
      terminal.complain("interrupted; could not update the partial bundle: " + e.getMessage());
    }
    workPlace.closeOnceEmpty();
  }

  private Interrupted interrupt() {
    try {
      return runner.interrupt(terminal::say);
    } catch (IOException e) {
      terminal.complain("could not store the unfinished loads: " + e.getMessage());
      return new Interrupted(runner.findings(), false);
    }
  }
}
