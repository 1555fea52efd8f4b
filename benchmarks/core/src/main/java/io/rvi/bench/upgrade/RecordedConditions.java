package io.rvi.bench.upgrade;

import io.rvi.bench.baseline.BaselineSpec;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RecordedParity;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.FigureConditions;
import io.rvi.bench.figure.FigureContext;
import io.rvi.bench.figure.FigureContext.Role;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.MeasuredDesign;
import io.rvi.bench.figure.MeasuredSystem;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Replication;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import tools.jackson.databind.JsonNode;

/**
 * What a run recorded about its conditions, from which each figure takes its own.
 *
 * @param processor the short name of the CPU model; empty unless one machine ran all nodes
 */
public record RecordedConditions(String processor, RecordedParity parity, List<Cell> cells) {
  /** Reads the conditions from whichever of the plan, parity and environment a bundle has. */
  public static RecordedConditions read(Bundle bundle) throws BundleException {
    RecordedEnvironment environment =
        new RecordedEnvironment(read(bundle, RecordedEnvironment.PATH));
    return new RecordedConditions(
        bundle.has(RunFiles.ATTACH) ? "" : environment.processor(),
        new RecordedParity(read(bundle, RecordedParity.PATH)),
        RunFiles.cells(read(bundle, RunFiles.PLAN)));
  }

  private static JsonNode read(Bundle bundle, String path) throws BundleException {
    return bundle.has(path) ? Json.parse(bundle.read(path)) : Json.object();
  }

  /** Returns the conditions of one of the run's figures. */
  public FigureConditions of(FigureId id, Basis basis) {
    Optional<Cell> cell = cell(id.cell());
    Optional<MeasuredDesign> own = cell.map(this::design).or(() -> baseline(id.cell()));
    // A baseline has group commit even if its backend has none.
    Optional<MeasuredDesign> baseline =
        own.map(one -> one.baseline(cell.map(Cell::flush).orElse(one.flush())));
    FigureContext context = basis.context();
    return new FigureConditions(
        (context.role() == Role.BASELINE ? baseline : own).orElse(null),
        (context.role() == Role.AGAINST_BASELINE ? baseline : design(context.against()))
            .orElse(null),
        processor,
        basis.load(),
        basis.sample());
  }

  /** Returns the system that ran under a backend's name. */
  public MeasuredSystem system(String backend) {
    return Implementations.system(backend, item -> parity.stated(item, backend).orElse(""));
  }

  private Optional<Cell> cell(String name) {
    return cells.stream().filter(one -> one.name().equals(name)).findFirst();
  }

  /** Returns what the named cells have in common. They differ at most in min ISR. */
  private Optional<MeasuredDesign> design(List<String> names) {
    return names.stream()
        .flatMap(name -> cell(name).stream())
        .map(this::design)
        .reduce((one, other) -> one.equals(other) ? one : one.withoutMinIsr());
  }

  private MeasuredDesign design(Cell cell) {
    boolean waitsForAll = Replication.of(cell) == Replication.IN_SYNC_SET;
    return new MeasuredDesign(
        system(cell.backend()),
        waitsForAll,
        cell.replicas(),
        cell.flushInEffect(),
        waitsForAll || cell.settings().containsKey(Cell.MIN_IN_SYNC)
            ? OptionalInt.of(cell.minInSync())
            : OptionalInt.empty(),
        cell.recordBytes());
  }

  /** Finds a baseline that has figures under its own name, instead of under a cell's. */
  private Optional<MeasuredDesign> baseline(String name) {
    return cells.stream()
        .flatMap(cell -> BaselineSpecs.rules(cell).stream())
        .filter(
            spec ->
                List.of(
                        spec.name(),
                        BaselineSpecs.delayedName(spec),
                        BaselineSpecs.jitterName(spec))
                    .contains(name))
        .findFirst()
        .map(RecordedConditions::design);
  }

  private static MeasuredDesign design(BaselineSpec spec) {
    return new MeasuredDesign(
        null,
        spec.acks() == spec.replicas() - 1,
        spec.replicas(),
        spec.flush(),
        OptionalInt.empty(),
        spec.recordBytes());
  }
}
