package io.rvi.isr;

import io.rvi.spi.StartException;
import java.security.CodeSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the class path has Netty 4.2. The check examines Netty's classes rather than its
 * version files, which may be missing from a shaded jar or may come from the copy of Netty inside
 * Ratis. This class refers to Netty's classes only by name, so that it loads with any version of
 * Netty, or without Netty.
 */
final class NettyCheck {
  private static final String LOOP_GROUP = "io.netty.channel.MultiThreadIoEventLoopGroup";

  private static final List<Probe> PROBES =
      List.of(
          new Probe(
              "netty-common",
              "io.netty.util.concurrent.EventExecutor",
              "io.netty.util.concurrent.ThreadAwareExecutor"),
          new Probe("netty-transport", "io.netty.channel.nio.NioEventLoopGroup", LOOP_GROUP),
          new Probe(
              "netty-transport-classes-epoll",
              "io.netty.channel.epoll.EpollEventLoopGroup",
              LOOP_GROUP));

  /**
   * A version check for one Netty artifact. The type exists in both 4.1 and 4.2, but has the given
   * supertype only in 4.2.
   */
  private record Probe(String artifact, String type, String supertype) {}

  private NettyCheck() {}

  /** Throws an exception that names the first artifact that is missing or too old. */
  static void require() throws StartException {
    for (Probe probe : PROBES) {
      Class<?> type;
      try {
        type = load(probe.type());
      } catch (ClassNotFoundException | LinkageError e) {
        throw refusal(probe.artifact() + " cannot be loaded (" + e + ")", e);
      }
      if (!isSubtype(type, probe.supertype())) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        String place = source == null ? "the class path" : String.valueOf(source.getLocation());
        throw refusal("the " + probe.artifact() + " from " + place + " is older", null);
      }
    }
  }

  private static boolean isSubtype(Class<?> type, String supertype) {
    try {
      return load(supertype).isAssignableFrom(type);
    } catch (ClassNotFoundException | LinkageError e) {
      return false;
    }
  }

  private static Class<?> load(String name) throws ClassNotFoundException {
    return Class.forName(name, false, NettyCheck.class.getClassLoader());
  }

  private static StartException refusal(String found, @Nullable Throwable cause) {
    return new StartException(
        StartException.Kind.CONFIGURATION,
        "the isr backend needs Netty 4.2, but "
            + found
            + "; use one 4.2 version of all io.netty artifacts, for example by importing"
            + " io.netty:netty-bom before any other BOM",
        cause);
  }
}
