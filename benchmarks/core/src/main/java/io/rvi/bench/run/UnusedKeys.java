package io.rvi.bench.run;

import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.ConfigLayers;
import io.rvi.bench.config.Deviation;
import io.rvi.bench.config.RunKeys;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Service;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the keys that the user set and that no selected backend or experiment reads. */
final class UnusedKeys {
  private final ConfigLayers layers;
  private final List<Experiment> selected;
  private final Map<String, Assignment> assignments = new HashMap<>();
  private final List<Deviation> found = new ArrayList<>();

  private UnusedKeys(ConfigLayers layers) {
    this.layers = layers;
    this.selected = Experiments.named(layers.value(Experiments.KEY));
    layers.assignments(List.of()).forEach(one -> assignments.put(one.key(), one));
  }

  static List<Deviation> of(ConfigLayers layers, List<LogBackend> backends) {
    UnusedKeys unused = new UnusedKeys(layers);
    unused.ofBackends(backends);
    unused.ofExperiments();
    unused.replaced();
    return unused.found;
  }

  private void ofBackends(List<LogBackend> backends) {
    for (String name : layers.backends()) {
      if (backends.stream().noneMatch(backend -> backend.name().equals(name))) {
        // Report only the user's keys, because a preset may configure backends that it does not run
        // by default.
        layers.keysOf(name).stream()
            .filter(key -> layers.origin(key).isUsers())
            .forEach(key -> add(key, name + " is not selected"));
      }
    }
    if (!layers.value(RunKeys.ZOOKEEPER).equals(RunKeys.OWN_ZOOKEEPER)
        && backends.stream().noneMatch(one -> one.services().contains(Service.ZOOKEEPER))) {
      add(RunKeys.ZOOKEEPER.key(), "no selected backend needs an ensemble");
    }
  }

  private void ofExperiments() {
    Set<String> read = new HashSet<>();
    for (Experiment one : selected) {
      one.keys().forEach(key -> read.add(key.key()));
      read.addAll(one.borrowedKeys());
      read.addAll(one.replacedKeys().values());
    }
    for (Experiment one : Experiments.all()) {
      one.keys().stream()
          .filter(key -> one.isSelectable() && layers.isUsers(key) && !read.contains(key.key()))
          .forEach(key -> add(key.key(), "experiment " + one.name() + " is not selected"));
    }
  }

  /**
   * Reports each shared key that is unused because every selected experiment reads an
   * experiment-specific key instead.
   */
  private void replaced() {
    for (String key : new TreeSet<>(selected.get(0).replacedKeys().keySet())) {
      if (!layers.origin(key).isUsers()
          || !selected.stream().allMatch(one -> one.replacedKeys().containsKey(key))) {
        continue;
      }
      String deciders =
          selected.stream()
              .map(one -> Objects.requireNonNull(one.replacedKeys().get(key)))
              .filter(own -> !text(own).equals(text(key)))
              .distinct()
              .collect(Collectors.joining(" and "));
      if (!deciders.isEmpty()) {
        add(key, "the selected experiments follow " + deciders);
      }
    }
  }

  private String text(String key) {
    return Objects.requireNonNull(assignments.get(key), key).text().replace(" ", "");
  }

  private void add(String key, String because) {
    found.add(Deviation.unused(key, layers.origin(key), because));
  }
}
