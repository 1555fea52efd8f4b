package io.rvi.raft.ratis;

import java.lang.reflect.Constructor;

/** A private constructor of a Ratis class. Only {@link Members} creates instances. */
final class PrivateConstructor {
  private final Constructor<?> constructor;

  PrivateConstructor(Class<?> owner, Class<?>... parameters) throws NoSuchMethodException {
    this.constructor = owner.getDeclaredConstructor(parameters);
    constructor.setAccessible(true);
  }

  Object create(Object... arguments) {
    try {
      return constructor.newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("can't call " + constructor, e);
    }
  }
}
