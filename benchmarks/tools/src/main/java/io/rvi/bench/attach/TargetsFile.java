package io.rvi.bench.attach;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigFile;
import io.rvi.bench.config.Input;
import io.rvi.bench.config.Origin;
import io.rvi.bench.config.Problems;
import io.rvi.bench.config.UserPaths;
import io.rvi.bench.config.WorkloadKeys;
import io.rvi.bench.config.YamlNode;
import io.rvi.bench.config.YamlNode.Entry;
import io.rvi.bench.config.YamlReader;
import io.rvi.spi.ReplicationProtocol;
import io.rvi.spi.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The targets file, which lists the clusters and may also set configuration keys. Paths in the file
 * are relative to the file's directory.
 */
public final class TargetsFile {
  private static final String TARGETS = "targets";
  private static final List<String> FIELDS =
      List.of(
          "client", "driver", "protocol", "prefix", "fault", "heal", "classPath", "topicConfig");
  private static final Set<String> PATH_KEYS = Set.of(WorkloadKeys.FILE.key(), "output");

  /** The maximum number of targets, which is the number of distinguishable styles in a chart. */
  private static final int TARGETS_MAX = 6;

  private final Path path;
  private final String home;
  private final Consumer<String> notes;
  private final List<Target> targets = new ArrayList<>();
  private final List<Input> keys = new ArrayList<>();

  /**
   * Reads the targets file and the files that it refers to, or throws a {@link ConfigException}.
   */
  public TargetsFile(Path path, String home, Consumer<String> notes) {
    this.path = path;
    this.home = home;
    this.notes = notes;
    List<Entry> named = List.of();
    for (Entry entry : YamlReader.entries(ConfigFile.read(path))) {
      if (!entry.key().equals(TARGETS)) {
        keys.add(key(entry));
      } else if (entry.value() instanceof YamlNode.Mapping mapping) {
        named = mapping.entries();
      }
    }
    if (named.isEmpty() || named.size() > TARGETS_MAX) {
      throw new ConfigException(
          ("file " + path + ": needs one to six named clusters, as in")
              + " \"targets: {mine: {client: client.properties}}\"");
    }
    Problems problems = new Problems();
    Set<String> seen = new HashSet<>();
    named.forEach(entry -> problems.check(() -> targets.add(target(entry, seen))));
    problems.throwIfAny();
  }

  public List<Target> targets() {
    return List.copyOf(targets);
  }

  /** Returns the top-level keys other than {@code targets}, which have not been validated yet. */
  List<Input> keys() {
    return List.copyOf(keys);
  }

  private Input key(Entry entry) {
    boolean isPath =
        PATH_KEYS.contains(entry.key())
            && entry.value() instanceof YamlNode.Scalar scalar
            && !scalar.text().equalsIgnoreCase(WorkloadKeys.NO_FILE);
    return isPath
        ? new Input(entry.key(), resolve(entry).toString(), origin(entry))
        : new Input(entry.key(), entry.value(), origin(entry));
  }

  private Target target(Entry entry, Set<String> seen) {
    // Restrict the name, because it becomes part of ids, topic names and directory names.
    if (!entry.key().matches("[A-Za-z0-9][\\w-]{0,39}")
        || !seen.add(entry.key().toLowerCase(Locale.ROOT))) {
      throw error(entry, "a target needs a distinct name of up to 40 letters, digits, - and _");
    }
    Map<String, Entry> fields = fields(entry);
    Entry client = fields.get("client");
    Entry source = client == null ? fields.get("driver") : client;
    if (source == null || (client != null && fields.containsKey("driver"))) {
      throw error(entry, "needs either client (Kafka's properties) or driver (an OMB driver file)");
    }
    Path file = resolve(source);
    if (!Files.exists(file) && text(source).matches(".*[=:].*")) {
      throw error(
          source,
          source.key() + " must name a file, which holds bootstrap.servers and any other settings");
    }
    List<Path> classPath = classPath(fields.get("classPath"));
    ClientFile reader = new ClientFile(file, home);
    ClientFile.Content content =
        client == null ? reader.asDriver(classPath, notes) : reader.asProperties(classPath);
    return new Target(
        entry.key(),
        file,
        reader::lineOf,
        content.client(),
        content.replicas(),
        topicSettings(content.topic(), fields.get("topicConfig")),
        Optional.ofNullable(fields.get("prefix")).map(this::prefix).orElse("rvi-"),
        Optional.ofNullable(fields.get("protocol"))
            .map(this::protocol)
            .orElse(ReplicationProtocol.UNDECLARED),
        commands(entry, fields.get("fault"), fields.get("heal")));
  }

  private Map<String, Entry> fields(Entry target) {
    if (!(target.value() instanceof YamlNode.Mapping mapping)) {
      throw error(target, "needs fields, as in {client: client.properties}");
    }
    Map<String, Entry> fields = new HashMap<>();
    for (Entry field : mapping.entries()) {
      if (!FIELDS.contains(field.key())) {
        throw error(
            field,
            field.key().contains(".")
                ? "Kafka's settings belong in the file that client names"
                : "a target has no such field" + Settings.suggestion(field.key(), FIELDS));
      }
      fields.put(field.key(), field);
    }
    return fields;
  }

  /**
   * Merges the target's own topic settings over those of an OpenMessaging Benchmark driver file.
   * The target may give them as a mapping, or in the driver file's text format.
   */
  private Map<String, String> topicSettings(Map<String, String> ofDriver, @Nullable Entry field) {
    if (field == null) {
      return ofDriver;
    }
    Map<String, String> all = new HashMap<>(ofDriver);
    if (field.value() instanceof YamlNode.Mapping mapping) {
      mapping.entries().forEach(one -> all.put(one.key(), text(one)));
    } else {
      all.putAll(ClientFile.parse(text(field), complaint -> error(field, complaint)));
    }
    return ClientFile.checked(all, complaint -> error(field, complaint));
  }

  private String prefix(Entry field) {
    if (!text(field).matches("[A-Za-z0-9][\\w.-]{0,99}")) {
      throw error(field, "must be up to 100 letters, digits, dots, - and _");
    }
    return text(field);
  }

  private ReplicationProtocol protocol(Entry field) {
    return switch (text(field).toLowerCase(Locale.ROOT)) {
      case "isr" -> ReplicationProtocol.IN_SYNC_SET;
      case "raft" -> ReplicationProtocol.MAJORITY;
      default -> throw error(field, "must be isr or raft");
    };
  }

  private Target.@Nullable Commands commands(
      Entry target, @Nullable Entry fault, @Nullable Entry heal) {
    if (fault == null && heal == null) {
      return null;
    }
    if (fault == null || heal == null) {
      throw error(target, "needs both fault and heal, or neither");
    }
    return new Target.Commands(
        text(fault), text(heal), path.resolveSibling(".").toAbsolutePath().normalize());
  }

  private List<Path> classPath(@Nullable Entry field) {
    if (field == null) {
      return List.of();
    }
    List<YamlNode> items =
        field.value() instanceof YamlNode.Sequence list ? list.items() : List.of(field.value());
    List<Path> jars = new ArrayList<>();
    for (YamlNode item : items) {
      Path jar = resolve(new Entry(field.key(), field.line(), item));
      if (!Files.isReadable(jar)) {
        throw error(field, jar + " cannot be read; name each jar, as in [a.jar, b.jar]");
      }
      jars.add(jar);
    }
    return jars;
  }

  /**
   * Resolves a path. Later messages quote the path, so this rejects a value that looks like the
   * pasted content of a file and could therefore hold secrets.
   */
  private Path resolve(Entry field) {
    if (text(field).lines().count() > 1) {
      throw error(field, field.key() + " must name a file; move these lines into one");
    }
    return path.resolveSibling(UserPaths.expand(text(field), home));
  }

  private String text(Entry field) {
    if (field.value() instanceof YamlNode.Scalar scalar && !scalar.text().isBlank()) {
      return scalar.text().strip();
    }
    throw error(field, "needs one value; put it in quotes if it starts with a bracket");
  }

  private Origin origin(Entry entry) {
    return new Origin(Origin.Kind.FILE, path.toString(), entry.line());
  }

  private ConfigException error(Entry entry, String complaint) {
    return new ConfigException(Problems.at(entry.key(), origin(entry)) + complaint);
  }
}
