package io.rvi.bench.os;

import com.sun.jna.Function;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The single point through which the harness uses Linux facilities that macOS lacks. Callers must
 * also work without these facilities.
 */
public final class Linux {
  /** Properties that turn off epoll in Netty and in Ratis's relocated copy of it. */
  static final List<String> NO_EPOLL =
      List.of(
          "io.netty.transport.noNative", "org.apache.ratis.thirdparty.io.netty.transport.noNative");

  private static volatile boolean available = Platform.isLinux();

  private Linux() {}

  /** Makes this process and its servers behave as if not on Linux. Call it before Netty loads. */
  public static void disable() {
    available = false;
    NO_EPOLL.forEach(property -> System.setProperty(property, "true"));
  }

  /** Whether Linux's system calls, loop devices and namespaces may be tried. */
  public static boolean isAvailable() {
    return available;
  }

  /** A file or directory that the kernel provides, if it is readable here. */
  public static Optional<Path> file(String path) {
    return Optional.of(Path.of(path)).filter(file -> available && Files.isReadable(file));
  }

  /**
   * Calls a C function that returns 0 on success. Each function is bound separately, so a missing
   * one does not affect the others.
   *
   * @return whether the function exists and succeeded
   */
  public static boolean call(String name, Object... arguments) {
    if (!available) {
      return false;
    }
    NativeLibraries.prepare();
    try {
      Function function = NativeLibrary.getInstance(Platform.C_LIBRARY_NAME).getFunction(name);
      return function.invokeInt(arguments) == 0;
    } catch (UnsatisfiedLinkError | NoClassDefFoundError e) {
      // After JNA has failed to load once, further calls see NoClassDefFoundError.
      System.getLogger(Linux.class.getName()).log(System.Logger.Level.DEBUG, "no " + name, e);
      return false;
    }
  }
}
