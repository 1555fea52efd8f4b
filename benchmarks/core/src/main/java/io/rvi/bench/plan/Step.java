package io.rvi.bench.plan;

import io.rvi.bench.baseline.BaselineSpec;
import java.util.List;

/** One step of a plan. */
public sealed interface Step {
  /** The name of the cell or baseline, which also names the directory of its raw files. */
  String name();

  /** The index of this step's repetition, from 0. */
  int fork();

  /** Names what this kind of step measures, such as {@code outages}. */
  String kind();

  /** Measures a cell on a fresh cluster. */
  record CellStep(Cell cell, int fork) implements Step {
    @Override
    public String kind() {
      return "cells";
    }

    @Override
    public String name() {
      return cell.name();
    }
  }

  /**
   * Measures the latency and throughput of several cells. From rules version 7 on (see {@code
   * Plan.RULES}), the step covers all cells of a repetition, and their clusters run at the same
   * time. In earlier versions, the cells of a step shared one cluster.
   *
   * @param cell the cell with the most replicas
   * @param cells all cells of the step, starting with {@code cell}
   */
  record LoadStep(Cell cell, int fork, List<Cell> cells) implements Step {
    public LoadStep {
      cells = List.copyOf(cells);
    }

    @Override
    public String kind() {
      return "latency";
    }

    @Override
    public String name() {
      List<String> backends = cells.stream().map(Cell::backend).distinct().sorted().toList();
      return "latency-" + (backends.size() > 1 ? String.join("-", backends) : cell.name());
    }
  }

  /** Measures the outage after each event in turn, on a fresh cluster. */
  record OutageStep(Cell cell, int fork, List<OutageEvent> events) implements Step {
    public OutageStep {
      events = List.copyOf(events);
    }

    @Override
    public String kind() {
      return "outages";
    }

    @Override
    public String name() {
      return "outage-" + cell.name();
    }
  }

  /** Cuts the power of replicas, or tests an unsafe setting, on a fresh cluster. */
  record DurabilityStep(Cell cell, DurabilityEvent event, int fork) implements Step {
    @Override
    public String kind() {
      return "power losses";
    }

    @Override
    public String name() {
      return name(cell.name(), event);
    }

    /** Returns the name of the durability steps for a cell and an event. */
    public static String name(String cell, DurabilityEvent event) {
      return "durability-" + cell + "-" + event.label();
    }
  }

  /** Applies each slowdown in turn to a fresh cluster. */
  record SlowStep(Cell cell, int fork, List<SlowLevel> levels) implements Step {
    public SlowStep {
      levels = List.copyOf(levels);
    }

    @Override
    public String kind() {
      return "slow replicas";
    }

    @Override
    public String name() {
      return name(cell.name());
    }

    /** Returns the name of a cell's slowdown steps. */
    public static String name(String cell) {
      return "slow-" + cell;
    }
  }

  /** Runs a rate sweep on a fresh cluster. */
  record RateStep(Cell cell, int fork) implements Step {
    @Override
    public String kind() {
      return "offered rates";
    }

    @Override
    public String name() {
      return name(cell.name());
    }

    /** Returns the name of a cell's rate sweep steps. */
    public static String name(String cell) {
      return "rate-" + cell;
    }
  }

  /** Measures a baseline while no cluster runs. */
  record BaselineStep(BaselineSpec spec, int fork) implements Step {
    @Override
    public String kind() {
      return "floors";
    }

    @Override
    public String name() {
      return spec.name();
    }
  }
}
