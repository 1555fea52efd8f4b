package io.rvi.raft.ratis;

import org.apache.ratis.util.ExitUtils;

/** Keeps Ratis from exiting the JVM or replacing its handler of uncaught exceptions. */
public final class JvmWideState {

  private JvmWideState() {}

  /**
   * Makes Ratis throw if it cannot bind its port, instead of exiting the JVM. Doing so initializes
   * {@link ExitUtils}, which replaces the default handler for uncaught exceptions, so this method
   * restores the previous handler. It is synchronized so that a concurrent call cannot mistake
   * Ratis's handler for the application's.
   */
  public static synchronized void disableExit() {
    Thread.UncaughtExceptionHandler own = Thread.getDefaultUncaughtExceptionHandler();
    ExitUtils.disableSystemExit();
    Thread.setDefaultUncaughtExceptionHandler(own);
  }
}
