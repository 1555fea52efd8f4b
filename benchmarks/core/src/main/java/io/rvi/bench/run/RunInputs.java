package io.rvi.bench.run;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.bundle.Environment;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.Deviation;
import io.rvi.bench.config.ParitySheet;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.lab.BackendPath;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.os.Digests;
import io.rvi.bench.os.PrivateText;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.remote.Fleet;
import io.rvi.spi.Capability;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import io.rvi.spi.server.Installation;
import io.rvi.spi.server.ServerBackend;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a bundle records of its command before anything is measured.
 *
 * @param files the contents of files for the bundle's {@code config/}, by file name
 * @param notes what the plan leaves out, and why
 * @param warnings the notes that the table repeats
 */
public record RunInputs(
    RunConfig config,
    Plan plan,
    Map<String, String> files,
    Set<String> notes,
    List<String> warnings) {

  /**
   * Returns the installed programs of the run's backends, keyed by backend name. This may run a
   * build to fetch them.
   */
  public Map<String, Installation> install() throws StartException {
    Map<String, Installation> found = new TreeMap<>();
    for (String name : CellFilter.cells(plan).map(Cell::backend).distinct().toList()) {
      if (Lab.backend(name) instanceof ServerBackend backend) {
        found.put(name, backend.install(config.settingsOf(name)));
      }
    }
    return found;
  }

  /**
   * Returns the conditions that apply to all figures but are not stored in the plan. The caller may
   * add to the list.
   */
  public List<String> circumstances() {
    List<String> all = new ArrayList<>(deviations().labels(cell -> true));
    config.assignments().stream()
        .filter(one -> one.key().equals(FsyncDelay.KEY.key()) && FsyncDelay.delays(one.text()))
        .forEach(one -> all.add(Figures.simulatedDisk(one.text(), Rules.CURRENT)));
    return all;
  }

  /**
   * Returns the settings that the run does not honour, and any changes to durability guarantees
   * that are not visible in a cell's name.
   */
  public Deviations deviations() {
    Set<Deviations.ChangedGuarantee> changes = new LinkedHashSet<>();
    for (Cell cell : CellFilter.cells(plan).toList()) {
      Settings settings =
          config.settingsOf(cell.backend()).with(CommonSettings.FLUSH, cell.flushInEffect());
      new TreeMap<>(Lab.backend(cell.backend()).durabilityChanges(settings))
          .forEach(
              (key, phrase) ->
                  changes.add(
                      new Deviations.ChangedGuarantee(
                          cell.name(),
                          cell.backend() + "." + key,
                          cell.backend() + " with " + phrase)));
    }
    return new Deviations(
        config.deviations().stream().map(Deviation::stored).toList(),
        List.copyOf(changes),
        warnings);
  }

  /**
   * Writes the configuration and environment. {@code input} has the keys for the stored
   * configuration file, or is null if the user gave no file.
   */
  public void write(
      BundleWriter writer,
      @Nullable List<Assignment> input,
      ParitySheet parity,
      MachineSurvey machines,
      String version)
      throws IOException, StartException {
    config
        .settings()
        .forEach((name, own) -> PrivateText.addSettings(Lab.backend(name), own.given()));
    if (input != null) {
      writer.add(BundleDirectory.CONFIG, StoredSettings.INPUT, StoredSettings.input(input));
    }
    writer.add(BundleDirectory.CONFIG, "resolved.json", StoredSettings.resolved(config));
    for (Map.Entry<String, String> own : files.entrySet()) {
      String name = own.getKey();
      writer.add(
          BundleDirectory.CONFIG,
          name,
          name.equals(RunFiles.COMMAND) ? own.getValue() : StoredSettings.inJson(own.getValue()));
    }
    writer.add(BundleDirectory.CONFIG, "backends.json", Json.text(backends()));
    Deviations deviations = deviations();
    if (!deviations.equals(Deviations.NONE)) {
      writer.add(BundleDirectory.CONFIG, Deviations.NAME, RunFiles.write(deviations));
    }
    ObjectNode sheet = Json.object();
    for (ParitySheet.Row row : parity.rows()) {
      ObjectNode node = sheet.putObject(row.key());
      row.values().forEach((backend, text) -> node.put(backend, Fleet.redact(text)));
      node.put("equal", row.isEqual());
      node.put("inherent", row.isInherent());
    }
    writer.add(BundleDirectory.CONFIG, "parity.json", Json.text(sheet));
    ObjectNode environment = Environment.capture(config.work());
    environment.put("rvi", version);
    ObjectNode jvm = environment.putObject("nodeJvm");
    jvm.put("heapMiB", PlannedRun.jvm(config).heapMiB());
    jvm.put("flags", String.join(" ", PlannedRun.jvm(config).flags()));
    jvm.put("flagsForLatency", String.join(" ", PlannedRun.jvm(config).withShortPauses().flags()));
    environment.set("calibration", Json.parse(RunFiles.write(machines.calibration())));
    FleetRecord hosts = machines.hosts();
    if (hosts != null) {
      environment.set("hosts", Json.parse(RunFiles.write(hosts)));
    } else if (Experiments.named(config.value(Experiments.KEY)).stream()
        .anyMatch(one -> one.addsDistance(config))) {
      LinkOverhead overhead = LinkOverhead.subtract(CellKeys.linkDelay(config));
      environment.set("linkOverhead", Json.parse(RunFiles.write(overhead)));
    }
    writer.add(BundleDirectory.ENV, "environment.json", Json.text(environment));
  }

  /** Returns each backend's declaration and the hashes of its files, as JSON. */
  ObjectNode backends() throws IOException, StartException {
    Map<String, Installation> installations = install();
    ObjectNode root = Json.object().put("version", 1);
    ObjectNode backends = root.putObject("backends");
    for (String name : config.grid().backends()) {
      LogBackend backend = Lab.backend(name);
      ObjectNode node = backends.putObject(name);
      node.put("protocol", backend.protocol(config.settingsOf(name)).name());
      backend.capabilities().stream()
          .map(Capability::name)
          .sorted()
          .forEach(node.putArray("capabilities")::add);
      new TreeMap<>(backend.unsupportedExperiments()).forEach(node.putObject("unsupported")::put);
      ObjectNode missing = node.putObject("missingFeatures");
      new TreeMap<>(backend.missingFeatures())
          .forEach((feature, why) -> missing.put(feature.name(), why));
      Installation installation = installations.get(name);
      if (installation != null) {
        node.put("product", installation.product());
        addHashes(installation.files(), node.putArray("files"));
      }
    }
    notes.stream().map(Fleet::redact).forEach(root.putArray("notes")::add);
    addHashes(BackendPath.entries(), root.putArray("backendPath"));
    return root;
  }

  private static void addHashes(List<Path> entries, ArrayNode to) throws IOException {
    for (Path entry : entries) {
      // Store only the file name, because bundles are shared and paths reveal users' directories.
      to.addObject().put("name", String.valueOf(entry.getFileName())).put("sha256", hash(entry));
    }
  }

  /**
   * Returns the SHA-256 of a file or directory. For a directory, it is the hash of its sorted
   * {@code sha256sum} listing.
   */
  private static String hash(Path entry) throws IOException {
    if (!Files.isDirectory(entry)) {
      return Digests.sha256(entry);
    }
    StringBuilder listing = new StringBuilder();
    try (Stream<Path> all = Files.walk(entry, FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
        listing
            .append(Digests.sha256(file))
            .append("  ")
            .append(entry.relativize(file))
            .append('\n');
      }
    }
    return Digests.sha256(listing.toString().getBytes(StandardCharsets.UTF_8));
  }
}
