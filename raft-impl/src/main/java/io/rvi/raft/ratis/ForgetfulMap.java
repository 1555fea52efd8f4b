package io.rvi.raft.ratis;

import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Replaces a map to which Ratis adds only through {@code computeIfAbsent}, and stays empty. */
final class ForgetfulMap extends ConcurrentHashMap<Object, Object> {
  private static final long serialVersionUID = 1;

  @Override
  public Object computeIfAbsent(Object key, Function<? super Object, ?> create) {
    return create.apply(key);
  }
}
