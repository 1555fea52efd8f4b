package io.rvi.bench.analysis;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Groups items without changing their order. */
public final class Groups {
  private Groups() {}

  /** Groups the items that have equal keys. The groups are in order of first appearance. */
  public static <T> List<List<T>> by(List<T> items, Function<T, ?> key) {
    Map<Object, List<T>> groups = new LinkedHashMap<>();
    items.forEach(
        item -> groups.computeIfAbsent(key.apply(item), absent -> new ArrayList<>()).add(item));
    return List.copyOf(groups.values());
  }
}
