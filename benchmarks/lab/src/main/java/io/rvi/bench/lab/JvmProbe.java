package io.rvi.bench.lab;

import io.rvi.bench.host.FsyncAgent;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Runs another program's main class while answering {@link ServerLine} requests on a background
 * thread. The harness's warm-up can then read the JIT compilation time and request a garbage
 * collection, as it does in the JVM of an rvi server. This single class file is added to the
 * program's class path, so it may use only the JDK.
 */
public final class JvmProbe {
  private JvmProbe() {}

  /** Runs the main class that the first argument names, and passes it the remaining arguments. */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    PrintStream responses = System.out;
    System.setOut(System.err);
    Thread probe = new Thread(() -> respond(responses), "rvi-probe");
    probe.setDaemon(true);
    probe.start();
    Method main = Class.forName(arguments[0]).getMethod("main", String[].class);
    main.invoke(null, (Object) Arrays.copyOfRange(arguments, 1, arguments.length));
  }

  private static void respond(PrintStream responses) {
    try (BufferedReader requests =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      for (String request = requests.readLine(); request != null; request = requests.readLine()) {
        if (request.equals(ServerLine.COLLECT)) {
          System.gc();
        }
        if (request.equals(ServerLine.REAL_DISK) || request.equals(ServerLine.SIMULATED_DISK)) {
          // Only a JVM with that agent gets these requests, so the class is on its path.
          FsyncAgent.suspend(request.equals(ServerLine.REAL_DISK));
        }
        CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        long compilationMs = compiler == null ? 0 : compiler.getTotalCompilationTime();
        responses.println(
            "{\"event\":\"" + request + "\",\"kind\":\"\",\"text\":\"" + compilationMs + "\"}");
        responses.flush();
      }
    } catch (IOException e) {
      System.err.println("the harness's connection failed: " + e);
    }
  }
}
