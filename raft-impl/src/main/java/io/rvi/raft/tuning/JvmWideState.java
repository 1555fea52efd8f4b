package io.rvi.raft.tuning;

import java.util.Properties;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.util.ExitUtils;

/**
 * Initializes the Ratis classes that change JVM-wide state on first use, and undoes those changes.
 * The methods are synchronized so that a concurrent call cannot mistake Ratis's change for the
 * application's own state.
 */
public final class JvmWideState {
  /**
   * The system property that {@link GrpcFactory} sets to false. False is also the default in the
   * Netty version that reads the property.
   */
  private static final String CACHE_PROPERTY =
      "org.apache.ratis.thirdparty.io.netty.allocator.useCacheForAllThreads";

  private JvmWideState() {}

  /**
   * Makes Ratis throw if it cannot bind its port, instead of exiting the JVM. Doing so initializes
   * {@link ExitUtils}, which replaces the default handler for uncaught exceptions, so this method
   * restores the previous handler.
   */
  public static synchronized void disableExit() {
    Thread.UncaughtExceptionHandler own = Thread.getDefaultUncaughtExceptionHandler();
    ExitUtils.disableSystemExit();
    Thread.setDefaultUncaughtExceptionHandler(own);
  }

  static synchronized void loadGrpc() throws ClassNotFoundException {
    Properties properties = System.getProperties();
    boolean wasSet = properties.containsKey(CACHE_PROPERTY);
    Class.forName(GrpcFactory.class.getName());
    if (!wasSet) {
      properties.remove(CACHE_PROPERTY);
    }
  }
}
