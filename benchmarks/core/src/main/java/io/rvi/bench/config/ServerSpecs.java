package io.rvi.bench.config;

import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.Places;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.Endpoint;
import io.rvi.spi.Service;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns a user's spec of one server, in YAML or JSON, into the JSON format that the harness uses
 * for the servers that it starts itself.
 */
public final class ServerSpecs {
  private static final SettingType<Endpoint> ADDRESS =
      new SettingType<>("host:port", Endpoint::parse, Endpoint::toString);
  private static final String EXAMPLE = "127.0.0.1:9000";
  private static final Setting<Integer> ID = Setting.of("id", SettingType.INT, "1", "");
  private static final Setting<String> DATA_DIR = UserPaths.directory("dataDir", "data", "");

  private final Problems problems = new Problems();
  private final ObjectNode json = Json.object();
  private final Origin origin;
  private final List<Input> unread;

  private ServerSpecs(Path file) {
    origin = new Origin(Origin.Kind.FILE, file.toString());
    unread = Input.of(ConfigFile.read(file));
  }

  /** Returns a node's spec as JSON, or throws a {@link ConfigException} if the file is invalid. */
  public static String node(Path file, String home, Consumer<String> notes) {
    ServerSpecs spec = new ServerSpecs(UserPaths.expand(file, home));
    spec.require(Setting.of("backend", SettingType.NAME, "isr", ""));
    spec.require(Setting.of("cluster", SettingType.TEXT, "demo", ""));
    spec.require(Setting.of("listen", ADDRESS, EXAMPLE, ""));
    spec.peers();
    List<Setting<?>> services = new ArrayList<>();
    for (Service service : Service.values()) {
      services.add(Setting.of(SettingType.NAME.parse(service.name()), SettingType.TEXT, "", ""));
    }
    spec.block("services", new KeyNames().add("services.", services));
    if (spec.json.has("backend")) {
      spec.block("settings", KeyNames.of(Lab.backend(spec.json.path("backend").asString())));
    }
    return spec.finish(home, notes, "; backend keys belong under settings");
  }

  /**
   * Returns a ZooKeeper server's spec as JSON, or throws a {@link ConfigException} if the file is
   * invalid.
   */
  public static String zooKeeper(Path file, String home, Consumer<String> notes) {
    ServerSpecs spec = new ServerSpecs(UserPaths.expand(file, home));
    spec.require(Setting.of("client", ADDRESS, EXAMPLE, ""));
    spec.require(Setting.of("tickMs", SettingType.INT, "100", ""));
    for (String key : List.of("quorum", "election")) {
      Setting<String> list = Setting.of(key, SettingType.TEXT, "", "");
      Arrays.stream(spec.read(list, spec.take(list)).orElse("").split(",", -1))
          .map(String::strip)
          .filter(address -> !address.isEmpty())
          .forEach(spec.json.putArray(key)::add);
    }
    return spec.finish(home, notes, "");
  }

  private String finish(String home, Consumer<String> notes, String advice) {
    require(ID);
    require(DATA_DIR);
    problems.throwIfAny();
    // Unknown fields cause a note, not an error. They have always been allowed, and they are the
    // only way to write a comment in JSON.
    unread.forEach(
        input ->
            notes.accept(
                Problems.oneLine(Problems.at(input.key(), input.origin()) + "not used" + advice)));
    String directory = UserPaths.expand(json.path(DATA_DIR.key()).asString(), home);
    try {
      Places.requireOutsideClosedBundles(Path.of(directory));
    } catch (BundleException e) {
      problems.add(DATA_DIR.key(), origin, String.valueOf(e.getMessage()));
      problems.throwIfAny();
    }
    json.put(DATA_DIR.key(), directory);
    return json.toString();
  }

  private void require(Setting<?> setting) {
    List<Input> inputs = take(setting);
    if (inputs.isEmpty()) {
      problems.add(setting.key(), origin, "is missing; for example " + setting.defaultText());
    }
    read(setting, inputs).ifPresent(text -> json.put(setting.key(), text));
  }

  private void peers() {
    ObjectNode peers = json.putObject("peers");
    List<Input> inputs = take(key -> key.matches("(?i)peers\\.\\d{1,9}"));
    if (inputs.isEmpty() || !take(key -> key.matches("(?i)peers\\..*")).isEmpty()) {
      problems.add("peers", origin, "must map node numbers to addresses, as in 1: " + EXAMPLE);
    }
    for (Input peer : inputs) {
      read(Setting.of(peer.key(), ADDRESS, EXAMPLE, ""), List.of(peer))
          .ifPresent(text -> peers.put(withoutPrefix(peer.key()), text));
    }
  }

  private void block(String name, KeyNames names) {
    List<Input> inputs =
        take(key -> key.toLowerCase(Locale.ROOT).startsWith(name + ".")).stream()
            .map(input -> input.withKey(withoutPrefix(input.key())))
            .toList();
    ObjectNode block = json.putObject(name);
    new GivenValues(names, inputs, problems, "remove it from " + name)
        .texts()
        .forEach((key, text) -> block.put(withoutPrefix(key), text));
  }

  private Optional<String> read(Setting<?> setting, List<Input> inputs) {
    KeyNames names = new KeyNames().add("", List.of(setting));
    return new GivenValues(names, inputs, problems, "").texts().values().stream().findFirst();
  }

  private List<Input> take(Setting<?> setting) {
    return take(key -> KeyNames.fold(key).equals(KeyNames.fold(setting.key())));
  }

  private List<Input> take(Predicate<String> key) {
    List<Input> taken = unread.stream().filter(input -> key.test(input.key())).toList();
    unread.removeIf(input -> key.test(input.key()));
    return taken;
  }

  private static String withoutPrefix(String key) {
    return key.substring(key.indexOf('.') + 1);
  }
}
