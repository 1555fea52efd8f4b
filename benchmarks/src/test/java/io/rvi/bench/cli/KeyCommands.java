package io.rvi.bench.cli;

import io.rvi.bench.lab.Lab;
import io.rvi.bench.result.Json;
import io.rvi.spi.Endpoint;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Settings;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The plans that set one key of one backend to the value that the release itself uses. */
final class KeyCommands {
  private KeyCommands() {}

  static List<List<String>> all() throws IOException, ReflectiveOperationException {
    List<List<String>> commands = new ArrayList<>();
    for (LogBackend backend : Lab.backends()) {
      // With one replica count, a derived key has one value.
      List<String> base = List.of("-Pbackend=" + backend.name(), "-Preplicas=3");
      Map<String, String> values = new TreeMap<>();
      for (var key : Json.parse(Replay.output(command("config", base, "--json"))).properties()) {
        values.put(key.getKey(), key.getValue().required("value").asString());
      }
      passedThrough(backend).forEach((key, text) -> values.put(backend.name() + "." + key, text));
      values.forEach((key, text) -> commands.add(command("plan", base, "-P" + key + "=" + text)));
    }
    return commands;
  }

  private static List<String> command(String name, List<String> base, String last) {
    return Stream.of(List.of(name), base, List.of(last)).flatMap(List::stream).toList();
  }

  /** Returns the keys that rvi sets in a backend's product, which {@code config} does not list. */
  private static Map<String, String> passedThrough(LogBackend backend)
      throws ReflectiveOperationException {
    Map<String, String> keys = new TreeMap<>();
    if (backend.name().equals("kafka")) {
      Field implicit =
          Class.forName("io.rvi.reference.kafka.NativeKeys").getDeclaredField("IMPLICIT");
      implicit.setAccessible(true);
      copy(implicit.get(null), keys);
      Settings defaults = Settings.resolve(backend.settings(), Map.of());
      copy(method("kafka.KafkaSettings", "derived").invoke(null, defaults), keys);
    } else if (backend.name().equals("ratis")) {
      Settings synced = Settings.resolve(backend.settings(), Map.of("flush", "each"));
      Endpoint own = new Endpoint("127.0.0.1", 9000);
      copy(method("ratis.RatisBackend", "keys").invoke(null, synced, 3, own, Path.of("n1")), keys);
    }
    return keys;
  }

  private static Method method(String type, String name) throws ReflectiveOperationException {
    Method method =
        Stream.of(Class.forName("io.rvi.reference." + type).getDeclaredMethods())
            .filter(one -> one.getName().equals(name))
            .findAny()
            .orElseThrow(() -> new NoSuchMethodException(type + "." + name));
    method.setAccessible(true);
    return method;
  }

  private static void copy(Object map, Map<String, String> to) {
    ((Map<?, ?>) map).forEach((key, value) -> to.put(key.toString(), value.toString()));
  }
}
