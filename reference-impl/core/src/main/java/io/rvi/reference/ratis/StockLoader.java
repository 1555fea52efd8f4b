package io.rvi.reference.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rvi.api.LogClient;
import io.rvi.spi.ClientSpec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

/**
 * Loads a second copy of Ratis from rvi's class path, and hides rvi's service providers from it.
 * The {@code raft} backend registers such providers, for example to discard Ratis's metrics. The
 * copy also shares no threads or static state with that backend's client.
 */
public final class StockLoader extends ClassLoader {
  static final StockLoader INSTANCE = new StockLoader();

  private static final String STOCK = "io.rvi.reference.ratis.stock.";

  private StockLoader() {
    super("ratis", StockLoader.class.getClassLoader());
  }

  /** Runs a server; {@code stock.Server} describes the arguments. */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    INSTANCE.create("Server", String[].class, arguments);
  }

  LogClient connect(ClientSpec spec) throws ReflectiveOperationException {
    return (LogClient) create("Client", ClientSpec.class, spec);
  }

  /**
   * Instantiates a class with this loader as the context class loader, because Ratis finds its own
   * classes through the context class loader of its first caller.
   */
  private <T> Object create(String name, Class<T> type, T argument)
      throws ReflectiveOperationException {
    Thread thread = Thread.currentThread();
    ClassLoader callers = thread.getContextClassLoader();
    thread.setContextClassLoader(this);
    try {
      var constructor = loadClass(STOCK + name).getDeclaredConstructor(type);
      constructor.setAccessible(true);
      return constructor.newInstance(argument);
    } finally {
      thread.setContextClassLoader(callers);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith("org.apache.ratis.") && !name.startsWith(STOCK)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] code = in.readAllBytes();
      return defineClass(name, code, 0, code.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  /**
   * Removes rvi's providers from service files, because the merged jar lists them in the same files
   * as Ratis's providers.
   */
  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    if (!name.startsWith("META-INF/services/")) {
      return super.getResources(name);
    }
    List<URL> files = new ArrayList<>();
    for (URL file : Collections.list(super.getResources(name))) {
      try (InputStream in = file.openStream()) {
        String others = new String(in.readAllBytes(), UTF_8).replaceAll("(?m)^io\\.rvi\\..*", "");
        files.add(new URL("text", "", -1, name, new Text(others)));
      }
    }
    return Collections.enumeration(files);
  }

  /** A URL handler that serves a string from memory. */
  private static final class Text extends URLStreamHandler {
    private final String text;

    Text(String text) {
      this.text = text;
    }

    @Override
    protected URLConnection openConnection(URL url) {
      return new URLConnection(url) {
        @Override
        public void connect() {}

        @Override
        public InputStream getInputStream() {
          return new ByteArrayInputStream(text.getBytes(UTF_8));
        }
      };
    }
  }
}
