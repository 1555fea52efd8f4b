package io.rvi.bench.os;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import com.sun.jna.Platform;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** The few system calls for which Java has no API. */
public final class Posix {
  private static final int O_RDONLY = 0;
  private static final int CLONE_NEWNET = 0x40000000;

  private Posix() {}

  /**
   * Sends a signal to a process.
   *
   * @throws LabException if the system call fails
   */
  public static void signal(long pid, Signal signal) {
    try {
      Calls.C.kill((int) pid, number(signal));
    } catch (LastErrorException e) {
      throw new LabException(
          "cannot send " + signal + " to process " + pid + ": " + e.getMessage(), e);
    }
  }

  private static int number(Signal signal) {
    return switch (signal) {
      case STOP -> Platform.isMac() ? 17 : 19;
      case CONT -> Platform.isMac() ? 19 : 18;
    };
  }

  /** Whether a process is stopped by a signal. */
  public static boolean isStopped(long pid) {
    return isStopped(pid, Linux.file("/proc/" + pid + "/stat"));
  }

  /** Reads the state from a stat file, or runs {@code ps} if the kernel provides none. */
  public static boolean isStopped(long pid, Optional<Path> stat) {
    try {
      String state =
          stat.isPresent()
              ? afterName(Files.readString(stat.get(), StandardCharsets.ISO_8859_1))
              : Commands.run("ps", "-o", "state=", "-p", Long.toString(pid)).strip();
      return state.startsWith("T");
    } catch (IOException gone) {
      return false;
    } catch (LabException e) {
      // ps also fails if the process has ended, which is not an error here.
      if (ProcessHandle.of(pid).isPresent()) {
        throw e;
      }
      return false;
    }
  }

  /**
   * Returns the part of a stat line after the process name. The name is in parentheses and may
   * itself contain parentheses.
   */
  private static String afterName(String stat) {
    return stat.substring(stat.lastIndexOf(')') + 1).strip();
  }

  /**
   * Calls ioctl on a file or directory, with a pointer to one integer as its argument.
   *
   * @throws LabException if the system call fails
   */
  public static void ioctl(String path, long request, int argument) {
    int file = -1;
    try {
      file = Calls.C.open(path, O_RDONLY);
      Calls.C.ioctl(file, request, new int[] {argument});
    } catch (LastErrorException e) {
      throw new LabException(
          "ioctl 0x" + Long.toHexString(request) + " on " + path + ": " + e.getMessage(), e);
    } finally {
      if (file >= 0) {
        Calls.C.close(file);
      }
    }
  }

  /**
   * Runs a task inside a network namespace. Sockets that the task creates stay in that namespace.
   *
   * @param namespace the namespace's file
   * @param task the task, which runs on a new thread that is never reused
   * @throws LabException if the namespace cannot be entered or the task fails
   */
  public static <T> T inNetwork(Path namespace, Callable<T> task) {
    FutureTask<T> entered =
        new FutureTask<>(
            () -> {
              int file = Calls.C.open(namespace.toString(), O_RDONLY);
              try {
                if (!Linux.call("setns", file, CLONE_NEWNET)) {
                  throw new LabException("setns failed with errno " + Native.getLastError());
                }
              } finally {
                Calls.C.close(file);
              }
              return task.call();
            });
    Thread thread = new Thread(entered, "lab-in-" + namespace.getFileName());
    thread.start();
    try {
      return entered.get();
    } catch (ExecutionException e) {
      throw new LabException("in network namespace " + namespace + ": " + e.getCause(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted in network namespace " + namespace, e);
    }
  }

  /**
   * The bindings to the C library. All of these functions are bound together at the first call, so
   * each must also exist on macOS.
   */
  private static final class Calls {
    static final Calls C = new Calls();

    static {
      NativeLibraries.prepare();
      Native.register(Calls.class, Platform.C_LIBRARY_NAME);
    }

    native int kill(int pid, int signal) throws LastErrorException;

    native int open(String path, int flags) throws LastErrorException;

    native int ioctl(int file, long request, int[] argument) throws LastErrorException;

    native int close(int file) throws LastErrorException;
  }
}
