package io.rvi.bench.lab;

import io.rvi.bench.host.FsyncAgent;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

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
    Method main = Class.forName(arguments[0]).getMethod("main", String[].class);
    Thread probe = new Thread(() -> respond(responses, main), "rvi-probe");
    probe.setDaemon(true);
    probe.start();
    main.invoke(null, (Object) Arrays.copyOfRange(arguments, 1, arguments.length));
  }

  /** Joins a program's arguments into one line, whatever characters they have. */
  static String encode(List<String> arguments) {
    return arguments.stream()
        .map(argument -> URLEncoder.encode(argument, StandardCharsets.UTF_8))
        .collect(Collectors.joining(" "));
  }

  /** Calls the main method again. Its failure ends the JVM, as that of the first call does. */
  private static void addNode(Method main, String[] request) {
    String[] arguments =
        Arrays.stream(request, 1, request.length)
            .map(argument -> URLDecoder.decode(argument, StandardCharsets.UTF_8))
            .toArray(String[]::new);
    Thread node =
        new Thread(
            () -> {
              try {
                main.invoke(null, (Object) arguments);
              } catch (ReflectiveOperationException e) {
                e.printStackTrace();
                Runtime.getRuntime().halt(1);
              }
            },
            "rvi-node");
    node.setDaemon(false);
    node.start();
  }

  private static void respond(PrintStream responses, Method main) {
    try (BufferedReader requests =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      for (String line = requests.readLine(); line != null; line = requests.readLine()) {
        String[] words = line.split(" ", -1);
        String request = words[0];
        if (request.equals(ServerLine.ADD_NODE)) {
          addNode(main, words);
        }
        if (request.equals(ServerLine.COLLECT)) {
          System.gc();
        }
        if (request.equals(ServerLine.REAL_DISK) || request.equals(ServerLine.SIMULATED_DISK)) {
          // Only a JVM with that agent gets these requests, so the class is on its path.
          FsyncAgent.suspend(request.equals(ServerLine.REAL_DISK));
        }
        CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        long compilationMs = compiler == null ? 0 : compiler.getTotalCompilationTime();
        String text = request.equals(ServerLine.COMPILATION) ? Long.toString(compilationMs) : "";
        responses.println(
            "{\"event\":\"" + request + "\",\"kind\":\"\",\"text\":\"" + text + "\"}");
        responses.flush();
      }
    } catch (IOException e) {
      System.err.println("the harness's connection failed: " + e);
    }
  }
}
