package io.rvi.bench.run;

import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.bundle.Environment;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.ParitySheet;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.lab.BackendPath;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.os.Digests;
import io.rvi.bench.os.PrivateText;
import io.rvi.bench.remote.Fleet;
import io.rvi.spi.Capability;
import io.rvi.spi.LogBackend;
import io.rvi.spi.StartException;
import io.rvi.spi.server.Installation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes a run's configuration and environment to its bundle. */
public final class RunInputs {

  private RunInputs() {}

  /**
   * Writes the configuration and environment. {@code input} has the keys for the stored
   * configuration file, or is null if the user gave no file.
   */
  public static void write(
      BundleWriter writer,
      PlannedRun run,
      @Nullable List<Assignment> input,
      ParitySheet parity,
      MachineSurvey machines,
      String version)
      throws IOException, StartException {
    RunConfig config = run.config();
    config
        .settings()
        .forEach((name, own) -> PrivateText.addSettings(Lab.backend(name), own.given()));
    if (input != null) {
      writer.add(BundleDirectory.CONFIG, StoredSettings.INPUT, StoredSettings.input(input));
    }
    writer.add(BundleDirectory.CONFIG, "resolved.json", StoredSettings.resolved(config));
    for (Map.Entry<String, String> own : run.files().entrySet()) {
      String name = own.getKey();
      writer.add(
          BundleDirectory.CONFIG,
          name,
          name.equals(RunFiles.COMMAND) ? own.getValue() : StoredSettings.inJson(own.getValue()));
    }
    writer.add(BundleDirectory.CONFIG, "backends.json", Json.text(backends(run)));
    Deviations deviations = run.deviations();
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
      environment.set("linkOverhead", Json.parse(RunFiles.write(LinkOverhead.measure())));
    }
    writer.add(BundleDirectory.ENV, "environment.json", Json.text(environment));
  }

  /** Returns each backend's declaration and the hashes of its files, as JSON. */
  public static ObjectNode backends(PlannedRun run) throws IOException, StartException {
    Map<String, Installation> installations = run.install();
    ObjectNode root = Json.object().put("version", 1);
    ObjectNode backends = root.putObject("backends");
    for (String name : run.config().grid().backends()) {
      LogBackend backend = Lab.backend(name);
      ObjectNode node = backends.putObject(name);
      node.put("protocol", backend.protocol(run.config().settingsOf(name)).name());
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
    run.notes().stream().map(Fleet::redact).forEach(root.putArray("notes")::add);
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
    try (Stream<Path> files = Files.walk(entry, FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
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
