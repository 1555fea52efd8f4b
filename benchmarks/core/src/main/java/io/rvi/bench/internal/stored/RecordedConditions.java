package io.rvi.bench.internal.stored;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.internal.stored.legacy.LegacyRoles;
import io.rvi.bench.internal.stored.legacy.LegacyWording;
import io.rvi.bench.internal.stored.meaning.Basis;
import io.rvi.bench.internal.stored.meaning.FigureConditions;
import io.rvi.bench.internal.stored.meaning.MeasuredDesign;
import io.rvi.bench.internal.stored.meaning.MeasuredSystem;
import io.rvi.bench.internal.stored.meaning.SettingWords;
import io.rvi.bench.internal.stored.plan.BaselineSpecs;
import io.rvi.bench.load.floor.FloorSpec;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.result.Json;
import io.rvi.spi.ParityItem;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What a run recorded about its conditions, from which each figure takes its own.
 *
 * @param processor the CPU model as the machine reports it; empty unless it ran all nodes
 * @param parity gives what a backend stated of itself, or an empty string
 */
public record RecordedConditions(
    String processor, List<Cell> cells, BiFunction<ParityItem, String, String> parity) {
  /** Shortens the processor's name. */
  public RecordedConditions {
    processor = processor.replaceAll("\\((R|TM)\\)| (CPU|Processor)\\b|^unknown$", "").strip();
  }

  /** Reads the conditions from whichever of the plan, parity and environment a bundle has. */
  public static RecordedConditions read(Bundle bundle) throws BundleException {
    JsonNode parity = read(bundle, "config/parity.json");
    JsonNode environment = read(bundle, "env/environment.json");
    boolean isRemote = environment.has("hosts") || bundle.has(RunFiles.ATTACH);
    return new RecordedConditions(
        isRemote ? "" : environment.at("/machine/processorModel").asString(""),
        read(bundle, RunFiles.PLAN).findParents("backend").stream()
            .filter(node -> node.has("topology"))
            .distinct()
            .map(node -> RunFiles.read(node.toString(), Cell.class))
            .toList(),
        (item, backend) -> parity.path(item.key()).path(backend).asString(""));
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
    boolean isBaseline = basis.subject().cells().isEmpty() || LegacyRoles.isBaseline(id);
    return new FigureConditions(
        (isBaseline ? baseline : own).orElse(null),
        LegacyRoles.isAgainstBaseline(id)
            ? baseline.orElse(null)
            : cell.flatMap(one -> other(one, id, basis)).orElse(null),
        processor,
        basis.load(),
        basis.sample());
  }

  /** Returns the system that ran under a backend's name. */
  public MeasuredSystem system(String backend) {
    String stated = parity.apply(ParityItem.IMPLEMENTATION, backend);
    return Implementations.system(
        backend,
        stated.isEmpty()
            ? LegacyWording.byTransport(parity.apply(ParityItem.TRANSPORT, backend))
            : stated);
  }

  /**
   * Returns a figure's stored conditions, with the settings named where they were only counted.
   * Variants of a cell share its name, so the count stays if the variants differ.
   */
  public List<String> withSettings(FigureId id, List<String> stored) {
    List<List<String>> settings =
        cells.stream()
            .filter(cell -> cell.name().equals(id.cell()))
            .map(SettingWords::of)
            .distinct()
            .toList();
    return stored.stream()
        .flatMap(
            one ->
                settings.size() == 1 && LegacyWording.countsSettings(one)
                    ? settings.get(0).stream()
                    : Stream.of(one))
        .toList();
  }

  private Optional<Cell> cell(String name) {
    return cells.stream().filter(one -> one.name().equals(name)).findFirst();
  }

  /** JMH and the earliest bundles do not store the other cell, so only the id names it. */
  private Optional<MeasuredDesign> other(Cell own, FigureId id, Basis basis) {
    Optional<Cell> stored =
        basis.subject().cells().stream()
            .filter(name -> !name.equals(own.name()))
            .flatMap(name -> cell(name).stream())
            .findFirst();
    if (stored.isPresent() || LegacyRoles.isAgainstItself(id, own.backend())) {
      return Optional.of(design(stored.orElse(own)));
    }
    // If a JMH command varied min ISR, the id does not say which value the other backend had.
    return cells.stream()
        .filter(one -> LegacyRoles.isAgainst(id, own, one))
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

  private static MeasuredDesign design(FloorSpec spec) {
    return new MeasuredDesign(
        null,
        spec.acks() == spec.replicas() - 1,
        spec.replicas(),
        spec.flush(),
        OptionalInt.empty(),
        spec.recordBytes());
  }
}
