package io.rvi.bench.cli.jmh;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.experiment.jmh.ForkFigures;
import io.rvi.bench.experiment.jmh.JmhResults;
import io.rvi.bench.jmh.StandIns;
import io.rvi.bench.terminal.RunProgress;
import io.rvi.bench.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.RunResult;

/** Reports JMH's forks as the steps of a run, because a warm-up prints nothing. */
final class JmhProgress implements AutoCloseable {

  private final RunProgress progress;
  private final List<Combination> combinations;
  private final boolean replacesLog;
  private final StandIns standIns;
  private final ForkSchedule schedule;
  private final NewsWatch news;

  /** Starts showing progress. If it replaces JMH's log, it also prints a line for each fork. */
  JmhProgress(Terminal terminal, PlannedCommand planned, boolean replacesLog) throws IOException {
    this.replacesLog = replacesLog;
    combinations = planned.combinations();
    standIns = SharedResults.of(planned.options()).standIns();
    schedule = new ForkSchedule(planned.agenda().executions(), planned.overlapping());
    progress = replacesLog ? new RunProgress(terminal) : RunProgress.besideLog(terminal);
    if (planned.options().isSilent()) {
      progress.silence();
    }
    news = new NewsWatch(this::hear);
  }

  /** The file to which forks append their news. */
  Path newsFile() {
    return news.file();
  }

  private void hear(Duration left) {
    schedule.endsAt(System.nanoTime() + left.toNanos());
    progress.expect(schedule.times());
  }

  /** Records the start of a fork, which ends the one before it. */
  void forkBegan(BenchmarkParams fork) {
    schedule
        .begin(one -> matches(one, fork), System.nanoTime())
        .ifPresent(
            one -> {
              if (replacesLog) {
                progress.say(
                    "Fork " + schedule.begun() + " of " + schedule.forks() + ": " + name(one));
              }
              show(name(one), "running a fork");
            });
  }

  private static boolean matches(Combination one, BenchmarkParams fork) {
    return one.benchmark().equals(fork.getBenchmark())
        && one.params().entrySet().stream()
            .allMatch(param -> param.getValue().equals(fork.getParam(param.getKey())));
  }

  /** Records the start of the overlapping trials, which are one step. */
  void countsBegan(int trials) {
    schedule.beginOverlapping(System.nanoTime());
    progress.say("Counting the failures survived, in " + Figures.count(trials, "trial", "trials"));
    show(DefaultBenchmarks.COUNTS, "counting failures");
  }

  /** Prints a fork's main figures. Beside JMH's log it prints only counts, which the log buries. */
  void forkEnded(RunResult fork) {
    news.read();
    String benchmark = Combination.name(fork.getParams().getBenchmark());
    if (replacesLog || benchmark.equals(DefaultBenchmarks.COUNTS)) {
      JmhResults own = new JmhResults(combinations, Json.parse(JmhSession.json(List.of(fork))));
      ForkFigures.lines(own).forEach(this::say);
    }
  }

  /** Prints a line about the current step. */
  void say(String line) {
    progress.say("  " + line);
  }

  private void show(String name, String phase) {
    List<Duration> times = schedule.times();
    progress.expect(times);
    progress.began(name, phase, schedule.begun(), times.size());
  }

  /** Names a combination by its benchmark, and by the parameters that the command varies. */
  private String name(Combination one) {
    return one.name()
        + one.params().entrySet().stream()
            .filter(param -> isVaried(one.benchmark(), param.getKey(), param.getValue()))
            .map(param -> " " + param.getKey() + "=" + shown(param.getKey(), param.getValue()))
            .collect(Collectors.joining());
  }

  private boolean isVaried(String benchmark, String key, String value) {
    return combinations.stream()
        .filter(one -> one.benchmark().equals(benchmark))
        .anyMatch(one -> !value.equals(one.params().get(key)));
  }

  /** Lines beside JMH's log may be saved with it, so they withhold the same values. */
  private String shown(String key, String value) {
    return replacesLog ? value : standIns.value(key, value);
  }

  @Override
  public void close() {
    news.close();
    progress.close();
  }
}
