package io.rvi.bench.cli;

import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Progress;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.internal.engine.StepRunner;
import io.rvi.bench.internal.fleet.Fleet;
import io.rvi.bench.internal.fleet.RemoteHost;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Ends a run once a host is lost, and keeps what was found before the step that lost it. */
final class HostWatch implements Progress {
  private final Progress progress;
  private final StepRunner runner;
  private Findings trusted;
  private @Nullable RemoteHost lost;

  HostWatch(Progress progress, StepRunner runner) {
    this.progress = progress;
    this.runner = runner;
    this.trusted = runner.findings();
  }

  @Override
  public void began(Step step, int number, int of) {
    progress.began(step, number, of);
  }

  @Override
  public void ended(Step step, String summary) {
    check();
    progress.ended(step, summary);
  }

  /** Throws {@link Lost}, or else accepts all findings so far. */
  void check() {
    requireConnected();
    trusted = runner.findings();
  }

  void requireConnected() {
    lost = Fleet.current().lost().orElse(null);
    if (lost != null) {
      throw new Lost();
    }
  }

  /** A silent host looks like a crashed node, so nothing of the last step counts. */
  Findings trusted() {
    return trusted;
  }

  /** The host that ended the run. */
  Optional<RemoteHost> lost() {
    return Optional.ofNullable(lost);
  }

  /** Unwinds the run's loop. */
  static final class Lost extends RuntimeException {}
}
