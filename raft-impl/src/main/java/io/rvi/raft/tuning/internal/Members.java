package io.rvi.raft.tuning.internal;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Objects;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/** Reflective access to the hidden members of Ratis's server. */
final class Members {
  private Members() {}

  /** Looks up a field. The class's name is relative to the package of {@link RaftServer}. */
  static Field field(String owner, String name) {
    try {
      Field field = type(owner).getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Ratis has no field " + owner + "." + name, e);
    }
  }

  /** Looks up a method. The class's name is relative to the package of {@link RaftServer}. */
  static Method method(String owner, String name, Class<?>... parameters) {
    try {
      Method method = type(owner).getDeclaredMethod(name, parameters);
      method.setAccessible(true);
      return method;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Ratis has no method " + owner + "." + name, e);
    }
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName(RaftServer.class.getPackageName() + "." + name);
  }

  static Object get(Field field, Object owner) {
    try {
      return Objects.requireNonNull(field.get(owner));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("can't read " + field, e);
    }
  }

  static void set(Field field, Object owner, Object value) {
    try {
      field.set(owner, value);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("can't write " + field, e);
    }
  }

  static @Nullable Object call(Method method, Object owner, Object... arguments) {
    try {
      return method.invoke(owner, arguments);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException("can't call " + method, e);
    }
  }
}
