package io.rvi.bench.config;

import io.rvi.api.Flush;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.bench.plan.Cell;
import io.rvi.common.ProductParts;
import io.rvi.spi.LogBackend;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The {@linkplain SharedKeys shared keys} that one backend takes, and those that it refuses. */
final class BackendShare {
  private final LogBackend backend;
  private final Collection<Flush> flushes;
  private final Map<String, String> others;
  private final Map<String, String> taken = new HashMap<>();
  private final Map<String, String> complaints = new HashMap<>();

  BackendShare(LogBackend backend, Collection<Flush> flushes, Map<String, String> others) {
    this.backend = backend;
    this.flushes = flushes;
    this.others = others;
  }

  String name() {
    return backend.name();
  }

  void take(String key, String text) {
    taken.put(key, text);
  }

  void refuse(String key, SettingException why) {
    complaints.put(key, why.complaint());
  }

  /**
   * Takes all values if the backend accepts them together. Otherwise it takes them one by one for
   * as long as any is accepted, because one value may be valid only beside another.
   */
  void takeIfAccepted(Map<String, String> texts) {
    if (texts.isEmpty() || takesTogether(texts)) {
      return;
    }
    int before;
    do {
      before = taken.size();
      for (Map.Entry<String, String> one : texts.entrySet()) {
        if (!taken.containsKey(one.getKey())) {
          var unused = takesTogether(Map.of(one.getKey(), one.getValue()));
        }
      }
    } while (taken.size() > before);
  }

  private boolean takesTogether(Map<String, String> texts) {
    try {
      Settings settings = settingsWith(texts);
      BackendSupport support = new BackendSupport(backend);
      for (Flush flush : support.among(flushes)) {
        KeyChecks.checkSettings(backend, support.withFlush(settings, flush), ClusterSpec.NODES_MAX);
      }
    } catch (SettingException e) {
      texts.keySet().forEach(key -> refuse(key, e));
      return false;
    }
    taken.putAll(texts);
    complaints.keySet().removeAll(texts.keySet());
    return true;
  }

  private Settings settingsWith(Map<String, String> texts) {
    Map<String, String> all = new TreeMap<>(others);
    all.putAll(taken);
    all.putAll(texts);
    // Min ISR may be a list, which no backend can read.
    all.remove(Cell.MIN_IN_SYNC);
    return Settings.resolve(backend.settings(), all);
  }

  Optional<String> text(String key) {
    return Optional.ofNullable(taken.get(key));
  }

  Optional<String> complaint(String key) {
    return Optional.ofNullable(complaints.get(key));
  }

  /** Whether a key that was taken has the value that the backend would have without it. */
  boolean isRedundant(String key) {
    try {
      return backend instanceof ProductParts parts
          && parts.isRedundant(settingsWith(Map.of()), key);
    } catch (SettingException reportedByTheCaller) {
      return false;
    }
  }
}
