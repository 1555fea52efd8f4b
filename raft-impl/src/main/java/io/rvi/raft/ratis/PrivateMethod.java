package io.rvi.raft.ratis;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** A private method of a Ratis class. Only {@link Members} creates instances. */
final class PrivateMethod<T> {
  private final Method method;

  /** Looks up a method, and throws unless the class declares one with that signature. */
  PrivateMethod(Class<?> owner, String name, Class<T> result, Class<?>... parameters)
      throws NoSuchMethodException {
    this.method = owner.getDeclaredMethod(name, parameters);
    if (!result.isAssignableFrom(method.getReturnType())) {
      throw new NoSuchMethodException(method + " does not return a " + result.getName());
    }
    method.setAccessible(true);
  }

  /** Calls a method that is not expected to fail. */
  @Nullable T call(Object owner, Object... arguments) {
    try {
      return attempt(owner, arguments);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException("can't call " + method, e);
    }
  }

  /** Calls a method whose failure the caller handles. */
  @SuppressWarnings("unchecked") // The constructor has checked the type, which may be primitive.
  @Nullable T attempt(Object owner, Object... arguments) throws InvocationTargetException {
    try {
      return (T) method.invoke(owner, arguments);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("can't call " + method, e);
    }
  }
}
