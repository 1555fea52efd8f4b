package io.rvi.raft.tuning;

import java.lang.reflect.Field;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reflective access to a private field of a Ratis class. */
final class PrivateField<T> {
  private final Field field;
  private final Class<T> type;

  /** Looks up a field, and throws unless the class declares a field of that name and type. */
  PrivateField(Class<?> owner, String name, Class<T> type) throws NoSuchFieldException {
    this.field = owner.getDeclaredField(name);
    this.type = type;
    if (!type.isAssignableFrom(field.getType())) {
      throw new NoSuchFieldException(field + " is not a " + type.getName());
    }
    field.setAccessible(true);
  }

  T get(Object owner) {
    return type.cast(Objects.requireNonNull(read(owner), field.getName()));
  }

  boolean isNull(Object owner) {
    return read(owner) == null;
  }

  private @Nullable Object read(Object owner) {
    try {
      return field.get(owner);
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
