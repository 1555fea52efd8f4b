package io.rvi.bench.config;

import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.bundle.Deviations.Kind;
import io.rvi.bench.remote.Fleet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A key, variable or workload field that does not take effect as written.
 *
 * @param reason the explanation, which is stored in the bundle and so must not contain a directory
 *     or host name
 */
public record Deviation(String key, Origin origin, Kind kind, String reason) {
  /** Returns the deviation for a key that nothing in the run reads. */
  public static Deviation unused(String key, Origin origin, String because) {
    return new Deviation(key, origin, Kind.UNUSED, "not used, because " + because);
  }

  /**
   * Formats the deviations as lines for the terminal. Keys that are unused for the same reason
   * share one line.
   */
  public static List<String> notes(List<Deviation> all) {
    List<String> notes = new ArrayList<>();
    Map<String, List<String>> shared = new LinkedHashMap<>();
    for (Deviation one : all) {
      if (one.kind == Kind.UNUSED) {
        shared.computeIfAbsent(one.reason, any -> new ArrayList<>()).add(one.key);
      } else if (one.kind == Kind.UNEQUAL) {
        // A table repeats this reason by itself, so it already names the key.
        notes.add(one.reason);
      } else {
        notes.add(Problems.at(one.key, one.origin) + one.reason);
      }
    }
    shared.forEach((reason, keys) -> notes.add(reason + ": " + String.join(", ", keys)));
    return notes.stream().map(Problems::oneLine).toList();
  }

  /** Returns this deviation in the form that a bundle stores. */
  public Deviations.Unhonoured stored() {
    return new Deviations.Unhonoured(
        Problems.oneLine(key),
        Problems.oneLine(origin.withoutDirectory().toString()),
        origin.line(),
        kind,
        Problems.oneLine(Fleet.redact(reason)));
  }
}
