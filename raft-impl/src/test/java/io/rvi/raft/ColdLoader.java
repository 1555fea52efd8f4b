package io.rvi.raft;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Models a new process by a class loader that has loaded nothing of the class path yet. Tests never
 * close it, because Netty's threads still load classes while they shut down.
 */
final class ColdLoader extends URLClassLoader {
  private static final String SHADED = "org.apache.ratis.thirdparty.io.";

  /**
   * Keeps every loader reachable. Collecting one would unload its copy of Netty's native library,
   * which then unregisters the native methods that the other tests in this JVM use.
   */
  private static final Queue<ColdLoader> KEPT = new ConcurrentLinkedQueue<>();

  ColdLoader() throws MalformedURLException {
    super(new URL[0], ClassLoader.getPlatformClassLoader());
    KEPT.add(this);
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      addURL(Path.of(entry).toUri().toURL());
    }
  }

  /** Whether a class of Ratis's copy of Netty, such as {@code netty.channel.Channel}, is loaded. */
  boolean hasLoaded(String shadedName) {
    return findLoadedClass(SHADED + shadedName) != null;
  }
}
