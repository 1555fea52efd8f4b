package io.rvi.bench.experiment;

import io.rvi.bench.load.floor.FloorSpec;
import java.util.List;

/** One thing to do in a plan. */
public sealed interface Step {
  /** The name of the cell or floor; directories of raw files bear it. */
  String name();

  /** Which repetition it is, from 0. */
  int fork();

  /** What steps of its kind measure, such as {@code outages}. */
  String kind();

  /**
   * Measure a cell on a fresh cluster.
   *
   * @param fork repetition, from 0
   */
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
   * Measure latency and throughput of several cells. From rules version 7 these are all cells of a
   * repetition, on clusters that are alive together; before, they share one cluster.
   *
   * @param cell the one with the most replicas
   * @param fork repetition, from 0
   * @param cells all of them, {@code cell} first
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

  /**
   * Measure outages on a fresh cluster.
   *
   * @param fork which of the cell's clusters, from 0
   * @param events one after the other
   */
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

  /**
   * Take power from replicas, or try an unsafe setting, on a fresh cluster.
   *
   * @param event what happens
   * @param fork which trial of it, from 0
   */
  record DurabilityStep(Cell cell, DurabilityEvent event, int fork) implements Step {
    @Override
    public String kind() {
      return "power losses";
    }

    @Override
    public String name() {
      return name(cell.name(), event);
    }

    /** The name of a cell's trials of an event. */
    static String name(String cell, DurabilityEvent event) {
      return "durability-" + cell + "-" + event.label();
    }
  }

  /**
   * Make something slow or cut a link, while nothing dies, on a fresh cluster.
   *
   * @param fork which of the cell's clusters, from 0
   * @param levels one after the other
   */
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

    /** The name of a cell's steps. */
    static String name(String cell) {
      return "slow-" + cell;
    }
  }

  /**
   * Offer rates to a fresh cluster, one after the other.
   *
   * @param fork which of the cell's clusters, from 0
   */
  record RateStep(Cell cell, int fork) implements Step {
    @Override
    public String kind() {
      return "offered rates";
    }

    @Override
    public String name() {
      return name(cell.name());
    }

    /** The name of a cell's steps. */
    static String name(String cell) {
      return "rate-" + cell;
    }
  }

  /**
   * Measure a floor, while no cluster runs.
   *
   * @param fork repetition, from 0
   */
  record FloorStep(FloorSpec spec, int fork) implements Step {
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
