package io.rvi.raft.tuning;

import java.lang.reflect.Field;
import java.util.Objects;

/** A private field of a Ratis class. */
final class Member<T> {
  private final Field field;
  private final Class<T> type;

  /** Throws unless the class declares such a field. */
  Member(Class<?> owner, String name, Class<T> type) throws NoSuchFieldException {
    this.field = owner.getDeclaredField(name);
    this.type = type;
    if (!type.isAssignableFrom(field.getType())) {
      throw new NoSuchFieldException(field + " is not a " + type.getName());
    }
    field.setAccessible(true);
  }

  T get(Object owner) {
    try {
      return type.cast(Objects.requireNonNull(field.get(owner), field.getName()));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("can't read " + field, e);
    }
  }

  void set(Object owner, T value) {
    try {
      field.set(owner, value);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("can't write " + field, e);
    }
  }
}
