package io.rvi.bench.extension.firstappend;

import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.config.Grid;
import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Prediction;
import io.rvi.bench.render.Section;
import io.rvi.bench.render.Table;
import io.rvi.bench.run.Experiment;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.Task;
import io.rvi.bench.trial.StepWork;
import io.rvi.bench.trial.Topics;
import io.rvi.bench.trial.TrialContext;
import io.rvi.bench.verify.RunVerdict;
import io.rvi.spi.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Measures how many records a fresh topic holds after its first appends. */
public final class FirstAppendExperiment implements Experiment {
  private static final Setting<Integer> APPENDS =
      KeyChecks.range("firstAppends", 1, 1, 100, "Appends to a fresh topic.");

  /** What one trial stores. */
  public record Finding(String cell, long records, @Nullable String failure) {}

  @Override
  public String name() {
    return "first-append";
  }

  @Override
  public String summary() {
    return "a fresh topic";
  }

  @Override
  public List<Setting<?>> keys() {
    return List.of(APPENDS);
  }

  @Override
  public void plan(PlanDraft draft) {
    int appends = draft.config().value(APPENDS);
    Grid grid = draft.config().grid();
    List<Cell> cells = draft.cells(grid.replicas(), grid.mainFlush());
    if (!cells.isEmpty()) {
      draft.trial(
          cells,
          0,
          extras -> new Task(appends + " appends", 2, trial -> run(trial, extras, appends)));
    }
  }

  private static String run(TrialContext trial, List<Plan.Extra> extras, int appends)
      throws InterruptedException {
    List<String> lines = new ArrayList<>();
    for (Plan.Extra extra : extras) {
      lines.add(measure(trial, extra, appends));
    }
    return String.join("; ", lines);
  }

  private static String measure(TrialContext trial, Plan.Extra extra, int appends)
      throws InterruptedException {
    Cell cell = extra.cell();
    AtomicLong records = new AtomicLong();
    String failure =
        StepWork.failure(
            () -> {
              try (Cluster cluster = trial.lab().start(trial.spec(cell));
                  LogClient client = cluster.connect("first", Map.of())) {
                Topics.create(client, "first", cell.replicas());
                ReplicatedLog log = client.open("first", 0);
                for (int i = 0; i < appends; i++) {
                  records.set(log.append(new byte[cell.recordBytes()]).join().offset() + 1);
                }
              }
            });
    trial.store(extra, new Finding(cell.name(), records.get(), failure));
    return records + " records";
  }

  @Override
  public List<Prediction> predictions(Plan plan) {
    return plan.extras().stream()
        .filter(extra -> extra.experiment().equals(name()))
        .map(extra -> new Prediction(extra.cell().name(), "length", 1, "records", "at least"))
        .toList();
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    for (Finding found : run.stored(name(), Finding.class)) {
      verdict.cell(name(), found.cell(), found.cell()).addTrial(found.failure(), null);
    }
  }

  @Override
  public List<DescribedFigure> figures(RunData run) {
    return run.stored(name(), Finding.class).stream()
        .filter(found -> found.failure() == null)
        .map(
            found ->
                Measurement.ofTrials(name(), found.cell(), 1)
                    .load(same -> "one append at a time")
                    .statistic(
                        CitedFigure.of(
                            new FigureId(name(), found.cell(), "length"),
                            (double) found.records(),
                            "records"),
                        "Records in a fresh topic after its first appends."))
        .toList();
  }

  @Override
  public List<Section> tables(RunData run) {
    List<CitedFigure> figures = DescribedFigure.figures(figures(run));
    return figures.isEmpty()
        ? List.of()
        : List.of(Section.of("First appends", Table.ofFigures("Length of the topic", figures)));
  }
}
