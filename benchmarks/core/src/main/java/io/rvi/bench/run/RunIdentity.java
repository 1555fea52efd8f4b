package io.rvi.bench.run;

import io.rvi.bench.bundle.Environment;
import io.rvi.bench.bundle.LocalPaths;
import io.rvi.bench.bundle.Places;
import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.HostKeys;
import io.rvi.bench.config.Origin;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.config.UserPaths;
import io.rvi.bench.lab.BackendPath;
import io.rvi.bench.os.Digests;
import io.rvi.bench.os.Linux;
import io.rvi.bench.os.Secrets;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.remote.HostSpec;
import io.rvi.bench.remote.Pod;
import io.rvi.bench.remote.RemoteHost;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The properties that must be unchanged for a new process to resume a run. They include no readable
 * path or host name, because users share output directories.
 *
 * @param parts the properties, in the order in which differences are reported
 * @param options the keys to set again when resuming, as {@code key=value}
 */
public record RunIdentity(List<Part> parts, List<String> options) {
  /** The aspect of a run that a part describes. */
  public enum Kind {
    BUILD,
    CONFIGURATION,
    MACHINE
  }

  /**
   * One property of a run; a hidden value is stored as its hash.
   *
   * @param place the hash of the location that a local path resolves to; null for other values, and
   *     in journal version 1
   */
  public record Part(
      Kind kind, String name, String value, boolean isHidden, @Nullable String place) {
    static Part plain(Kind kind, String name, String value) {
      return new Part(kind, name, value, false, null);
    }

    static Part hidden(Kind kind, String name, String value) {
      return new Part(kind, name, hash(value), true, null);
    }

    /**
     * Whether two parts have the same name, and either the same value or the same location. The
     * same value is enough, so that a relative path still matches after its parent directory has
     * moved.
     */
    boolean matches(Part other) {
      return name.equals(other.name)
          && (value.equals(other.value) || (place != null && place.equals(other.place)));
    }
  }

  private static String hash(String value) {
    return Digests.sha256(("rvi " + value).getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns the identity of the run in this process. The run's work directory must exist.
   *
   * @param home what {@code ~} stands for
   */
  public static RunIdentity of(PlannedRun run, Fleet fleet, String home)
      throws IOException, StartException {
    List<Part> parts = new ArrayList<>();
    List<String> options = new ArrayList<>();
    parts.add(Part.hidden(Kind.BUILD, "the build of rvi", ClassPathDigest.get()));
    for (Assignment given : assignments(run).toList()) {
      if (isHidden(given)) {
        parts.add(
            new Part(
                Kind.CONFIGURATION, given.key(), hash(given.text()), true, place(given, home)));
        continue;
      }
      parts.add(Part.plain(Kind.CONFIGURATION, given.key(), given.text()));
      if (isOption(given)) {
        options.add(given.key() + "=" + given.text());
      }
    }
    parts.add(
        Part.hidden(Kind.BUILD, "the build of a backend", run.inputs().backends().toString()));
    addMachine("", Environment.ofMachine(run.config().work()), parts);
    Optional<Path> id = Linux.file("/etc/machine-id");
    parts.add(
        Part.hidden(
            Kind.MACHINE, "the machine id", id.isEmpty() ? "" : Files.readString(id.get())));
    for (RemoteHost host : fleet.hosts()) {
      // Include each host's address, because machines of the same type can differ in network
      // distance.
      HostSpec spec = host.spec();
      Pod pod = spec.pod();
      // Identify a pod by its node, because a replacement pod on the same node has a new address
      // but runs on the same machine.
      String where = pod == null ? spec.address() : pod.node();
      String place = String.join("\n", spec.destination(), spec.login().port(), where, spec.work());
      parts.add(Part.hidden(Kind.MACHINE, "the address or directory of " + host.name(), place));
      addMachine(" of " + host.name(), host.root(Survey.class).describe(), parts);
    }
    return new RunIdentity(parts, options);
  }

  /**
   * The paths, hosts and secrets that a journal does not restore, as {@code key=value}. The user
   * has to fill in each secret.
   */
  public static List<String> hiddenOptions(PlannedRun run) {
    return assignments(run)
        .filter(given -> isSecret(given) || (isOption(given) && isHidden(given)))
        .map(given -> given.key() + "=" + (isSecret(given) ? Secrets.HIDDEN : given.text()))
        .toList();
  }

  private static boolean isSecret(Assignment given) {
    return given.origin().isUsers() && Secrets.isKey(given.key());
  }

  /**
   * Returns the run's assignments except for the key {@code output}. That key is not needed,
   * because the bundle's directory replaces it.
   */
  private static Stream<Assignment> assignments(PlannedRun run) {
    return run.config().assignments().stream().filter(given -> !given.key().equals("output"));
  }

  private static boolean isHidden(Assignment given) {
    return RunKeys.isPath(given.key())
        || !given.isShareable()
        || !LocalPaths.redact(given.text()).equals(given.text());
  }

  /**
   * Whether the user set a key outside the configuration file. The journal keeps that file, so only
   * the other keys must be given again.
   */
  private static boolean isOption(Assignment given) {
    return given.origin().isUsers() && given.origin().kind() != Origin.Kind.FILE;
  }

  private static @Nullable String place(Assignment given, String home) throws IOException {
    if (HostKeys.ALL.stream()
        .filter(key -> !List.of(HostKeys.INVENTORY, HostKeys.SSH_CONFIG).contains(key))
        .anyMatch(remote -> remote.key().equals(given.key()))) {
      return null;
    }
    List<Path> paths =
        given.key().equals("backendPath")
            ? BackendPath.entries()
            : List.of(Path.of(UserPaths.expand(given.text(), home)));
    List<Path> places = new ArrayList<>();
    for (Path path : paths) {
      places.add(Places.real(path));
    }
    return hash(places.toString());
  }

  private static void addMachine(String owner, JsonNode environment, List<Part> parts) {
    BiConsumer<String, String> add =
        (name, value) -> parts.add(Part.plain(Kind.MACHINE, name + owner, value));
    add.accept("the number of processors", environment.at("/machine/processors").asString(""));
    add.accept("the CPU quota", environment.at("/machine/cpuQuota").asString("none"));
    add.accept("the processor", environment.at("/machine/processorModel").asString(""));
    // Round to GiB, because the memory that a kernel reserves varies from boot to boot.
    add.accept(
        "the memory",
        Math.round(environment.at("/machine/memoryBytes").asDouble(0) / (1 << 30)) + " GiB");
    add.accept("the operating system", words(environment.path("system")));
    add.accept("the JVM", words(environment.path("jvm")));
    add.accept("the file system", environment.at("/disk/fileSystem").asString(""));
  }

  private static String words(JsonNode fields) {
    return fields.valueStream().map(JsonNode::asString).collect(Collectors.joining(" "));
  }

  /**
   * Throws a {@link StartException} if this identity differs from that of the interrupted run. The
   * message names the first difference.
   */
  void requireSameAs(RunIdentity interrupted) throws StartException {
    for (Part before : interrupted.parts) {
      Optional<Part> now =
          parts.stream().filter(part -> part.name().equals(before.name())).findFirst();
      if (now.filter(before::matches).isEmpty()) {
        String change =
            before.isHidden() || now.isEmpty() || now.get().isHidden()
                ? " differs from the interrupted run's"
                : " was " + before.value() + " and is now " + now.get().value();
        throw refusal(before.kind(), before.name() + change);
      }
    }
    for (Part now : parts) {
      if (interrupted.parts.stream().noneMatch(now::matches)) {
        throw refusal(now.kind(), "the interrupted run did not set " + now.name());
      }
    }
  }

  static StartException refusal(Kind kind, String difference) {
    String remedy =
        switch (kind) {
          case BUILD -> "use the build that started it";
          case CONFIGURATION ->
              "undo any change to its workload or configuration file and repeat its options";
          case MACHINE -> "resume on the machine that started it";
        };
    return new StartException(
        kind == Kind.CONFIGURATION
            ? StartException.Kind.CONFIGURATION
            : StartException.Kind.MACHINE,
        "cannot resume: " + difference + "; " + remedy + ", or start a new run",
        null);
  }
}
