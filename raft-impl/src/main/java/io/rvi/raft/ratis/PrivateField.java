package io.rvi.raft.ratis;

import java.lang.reflect.Field;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A private field of a Ratis class. Only {@link Members} creates instances. */
final class PrivateField<T> {
  private final Field field;

  /** Looks up a field, and throws unless the class declares a field of that name and type. */
  PrivateField(Class<?> owner, String name, Class<T> type) throws NoSuchFieldException {
    this.field = owner.getDeclaredField(name);
    if (!type.isAssignableFrom(field.getType())) {
      throw new NoSuchFieldException(field + " is not a " + type.getName());
    }
    field.setAccessible(true);
  }

  T get(Object owner) {
    return Objects.requireNonNull(getOrNull(owner), field.getName());
  }

  /** Reads the field. The owner of a static field is ignored. */
  @SuppressWarnings("unchecked") // The constructor has checked the type, which may be primitive.
  @Nullable T getOrNull(Object owner) {
    try {
      return (T) field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("can't read " + field, e);
    }
  }

  /** Writes the field, even if it is final. */
  void set(Object owner, T value) {
    try {
      field.set(owner, value);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("can't write " + field, e);
    }
  }
}
