package io.rvi.raft;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.function.Supplier;

/** Creates stubs of Ratis's large interfaces. */
public final class Fakes {
  private Fakes() {}

  /**
   * Returns a stub that implements only the given methods. Other methods throw, except for {@code
   * equals} and {@code hashCode}.
   *
   * @param type the interface to implement
   * @param answers the return values by method name; a {@link Supplier} is called on each
   *     invocation
   */
  public static <T> T answering(Class<T> type, Map<String, Object> answers) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("equals")) {
            return proxy == arguments[0];
          }
          if (method.getName().equals("hashCode")) {
            return System.identityHashCode(proxy);
          }
          Object answer = answers.get(method.getName());
          if (answer == null) {
            throw new UnsupportedOperationException(method.toString());
          }
          return answer instanceof Supplier<?> supplier ? supplier.get() : answer;
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
