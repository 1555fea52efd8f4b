package io.rvi.bench.attach;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigFile;
import io.rvi.bench.config.UserPaths;
import io.rvi.bench.config.YamlNode;
import io.rvi.bench.config.YamlReader;
import io.rvi.spi.attach.ClientConfig;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;

/**
 * Reads Kafka's client properties, or a driver file of the OpenMessaging Benchmark. Both kinds of
 * file hold secrets, and a mistake can put a secret anywhere in the file, so no message quotes the
 * file's text.
 */
final class ClientFile {
  private static final String SERVERS = "bootstrap.servers";
  private static final List<String> FILE_KEYS =
      List.of(
          "ssl.truststore.location",
          "ssl.keystore.location",
          "sasl.oauthbearer.assertion.file",
          "sasl.oauthbearer.assertion.private.key.file",
          "sasl.oauthbearer.assertion.template.file");

  /**
   * Matches the name of a config provider and its path, in a reference such as <code>
   * ${file:secrets:password}</code>.
   */
  private static final Pattern PROVIDED = Pattern.compile("\\$\\{([^}:]+):([^}:]+):");

  /**
   * The file's client configuration and topic settings. {@code replicas} is null if the file sets
   * no replica count.
   */
  record Content(ClientConfig client, @Nullable Integer replicas, Map<String, String> topic) {}

  private final Path path;
  private final String home;
  private final String content;

  ClientFile(Path path, String home) {
    this.path = path;
    this.home = home;
    this.content = ConfigFile.read(path).text();
  }

  /**
   * Returns the number of the first line that contains the key outside a comment, or 1 if the key
   * cannot be found because it is written with escapes.
   */
  int lineOf(String key) {
    Pattern word =
        Pattern.compile("^(?!\\s*[#!]).*(?<![\\w.-])" + Pattern.quote(key) + "(?![\\w.-])");
    List<String> lines = content.lines().toList();
    return 1
        + IntStream.range(0, lines.size())
            .filter(i -> word.matcher(lines.get(i)).find())
            .findFirst()
            .orElse(0);
  }

  Content asProperties(List<Path> classPath) {
    ClientConfig client =
        new ClientConfig(withServers(load(content)), Map.of(), Map.of(), classPath);
    return new Content(client, null, Map.of());
  }

  Content asDriver(List<Path> classPath, Consumer<String> notes) {
    Map<String, Map<String, String>> blocks = new HashMap<>();
    Integer replicas = null;
    for (YamlNode.Entry field : fields()) {
      switch (field.key()) {
        case "commonConfig", "producerConfig", "consumerConfig", "topicConfig" ->
            blocks.put(field.key(), load(text(field)));
        case "replicationFactor" -> replicas = replicas(field);
        case "name", "driverClass" -> {
          // Ignored: the target has its own name, and rvi uses the official clients instead of the
          // driver.
        }
        case "reset" -> notes.accept(at() + "reset is ignored; rvi deletes only its own topics");
        default -> notes.accept(at() + "the unknown field on line " + field.line() + " is ignored");
      }
    }
    ClientConfig client =
        new ClientConfig(
            withServers(blocks.getOrDefault("commonConfig", Map.of())),
            blocks.getOrDefault("producerConfig", Map.of()),
            blocks.getOrDefault("consumerConfig", Map.of()),
            classPath);
    return new Content(
        client, replicas, checked(blocks.getOrDefault("topicConfig", Map.of()), this::error));
  }

  private List<YamlNode.Entry> fields() {
    String line = "";
    try {
      if (YamlReader.read(content) instanceof YamlNode.Mapping mapping) {
        return mapping.entries();
      }
    } catch (IllegalArgumentException e) {
      if (e.getCause() instanceof MarkedYamlEngineException marked) {
        line = marked.getProblemMark().map(mark -> " at line " + (mark.getLine() + 1)).orElse("");
      }
    }
    throw error(
        "is not a driver file in YAML"
            + line
            + "; check its indentation, fill in any template placeholders, and name a properties"
            + " file with client instead of driver");
  }

  private String text(YamlNode.Entry field) {
    if (field.value() instanceof YamlNode.Scalar scalar) {
      return scalar.text();
    }
    if (field.value() instanceof YamlNode.Empty) {
      return "";
    }
    throw error(field.key() + " must be text; start a block of key=value lines with |");
  }

  private int replicas(YamlNode.Entry field) {
    String text = text(field).strip();
    if (!text.matches("[1-9]\\d?")) {
      throw error("replicationFactor must be a number from 1 to 99");
    }
    return Integer.parseInt(text);
  }

  /**
   * Validates the topic settings and returns them. They must be plain words and numbers, because a
   * broker quotes them when it rejects a request, which would reveal a misplaced secret.
   */
  static Map<String, String> checked(
      Map<String, String> topic, Function<String, ConfigException> error) {
    if (topic.entrySet().stream()
        .anyMatch(
            one ->
                !one.getKey().matches("(?!ssl\\.|sasl\\.)[a-z0-9]+(\\.[a-z0-9]+)*")
                    || !one.getValue().matches("[\\w.,:*-]+"))) {
      throw error.apply("topicConfig must hold only topic settings, one key=value on each line");
    }
    if (topic.getOrDefault("retention.ms", "").startsWith("-")) {
      throw error.apply(
          "topicConfig turns retention off, which a crash of rvi relies on; remove that");
    }
    if (!topic.getOrDefault("cleanup.policy", "delete").equals("delete")) {
      throw error.apply("cleanup.policy must be delete, because rvi's records have no keys");
    }
    return topic;
  }

  static Map<String, String> parse(String text, Function<String, ConfigException> error) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(text));
    } catch (IOException | IllegalArgumentException e) {
      throw error.apply(
          "has a malformed escape; write each backslash twice, or use slashes in paths");
    }
    Map<String, String> settings = new TreeMap<>();
    properties
        .stringPropertyNames()
        .forEach(key -> settings.put(key, properties.getProperty(key, "").strip()));
    return settings;
  }

  private Map<String, String> load(String text) {
    Map<String, String> settings = parse(text, this::error);
    settings.replaceAll((key, value) -> withProvidedPaths(value, settings));
    FILE_KEYS.forEach(key -> settings.computeIfPresent(key, this::locate));
    return settings;
  }

  private String locate(String key, String location) {
    if (location.isEmpty() || location.contains("${")) {
      return location;
    }
    return find(location)
        .orElseThrow(
            () ->
                error(
                    key
                        + " names no readable file; a relative path starts at this file's directory"));
  }

  private String withProvidedPaths(String value, Map<String, String> all) {
    return PROVIDED
        .matcher(value)
        .replaceAll(
            one -> {
              boolean readsFiles =
                  all.getOrDefault("config.providers." + one.group(1) + ".class", "")
                      .matches(".*\\.(File|Directory)ConfigProvider");
              String place = find(one.group(2)).filter(any -> readsFiles).orElse(one.group(2));
              return Matcher.quoteReplacement("${" + one.group(1) + ":" + place + ":");
            });
  }

  /**
   * Looks for a referenced file beside this file, and then in the working directory, which is where
   * Kafka's tools look.
   */
  private Optional<String> find(String location) {
    try {
      Path given = Path.of(UserPaths.expand(location, home));
      return Stream.of(path.resolveSibling(given), given)
          .filter(Files::isReadable)
          .findFirst()
          .map(found -> found.toAbsolutePath().toString());
    } catch (InvalidPathException | ConfigException quotesTheValue) {
      return Optional.empty();
    }
  }

  private Map<String, String> withServers(Map<String, String> settings) {
    if (settings.getOrDefault(SERVERS, "").isEmpty()) {
      throw error("does not set " + SERVERS + "; rvi has no default cluster");
    }
    return settings;
  }

  private String at() {
    return "file " + path + ": ";
  }

  private ConfigException error(String complaint) {
    return new ConfigException(at() + complaint);
  }
}
