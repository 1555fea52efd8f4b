package io.rvi.bench.cli.jmh;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.experiment.jmh.ForkFigures;
import io.rvi.bench.experiment.jmh.JmhResults;
import io.rvi.bench.jmh.StandIns;
import io.rvi.bench.run.Agenda;
import io.rvi.bench.terminal.RunProgress;
import io.rvi.bench.terminal.Terminal;
import java.util.ArrayList;
import java.util.Collections;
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

  /** One entry for each fork. Those in [0, begun) are in the order in which JMH started them. */
  private final List<Agenda.Item<Combination>> forks;

  private int begun;

  /** Starts showing progress. If it replaces JMH's log, it also prints a line for each fork. */
  JmhProgress(Terminal terminal, PlannedCommand planned, boolean replacesLog) {
    this.replacesLog = replacesLog;
    combinations = planned.combinations();
    standIns = SharedResults.of(planned.options()).standIns();
    forks = new ArrayList<>(planned.agenda().executions());
    progress = replacesLog ? new RunProgress(terminal) : RunProgress.besideLog(terminal);
    if (planned.options().isSilent()) {
      progress.silence();
    }
  }

  /** Records the start of a fork, which ends the one before it. */
  void forkBegan(BenchmarkParams fork) {
    for (int i = begun; i < forks.size(); i++) {
      Combination one = forks.get(i).trial();
      if (one.benchmark().equals(fork.getBenchmark())
          && one.params().entrySet().stream()
              .allMatch(param -> param.getValue().equals(fork.getParam(param.getKey())))) {
        Collections.swap(forks, begun++, i);
        show(name(one));
        return;
      }
    }
  }

  /** Prints a fork's main figures, unless JMH's log shows them. */
  void forkEnded(RunResult fork) {
    if (replacesLog) {
      JmhResults own = new JmhResults(combinations, Json.parse(JmhSession.json(List.of(fork))));
      ForkFigures.lines(own).forEach(line -> progress.say("  " + line));
    }
  }

  private void show(String name) {
    if (replacesLog) {
      progress.say("Fork " + begun + " of " + forks.size() + ": " + name);
    }
    progress.expect(forks.stream().map(Agenda.Item::weight).toList());
    progress.began(name, "running a fork", begun, forks.size());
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
    progress.close();
  }
}
