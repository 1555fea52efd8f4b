package io.rvi.bench.cli;

import io.rvi.bench.lab.Lab;
import io.rvi.bench.os.Linux;
import io.rvi.bench.os.NativeLibraries;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.Terminal;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.slf4j.helpers.NOP_FallbackServiceProvider;

/** Entry point of {@code rvi}. */
public final class Main {
  private Main() {}

  /** Runs one command and exits the process with the command's exit code. */
  public static void main(String[] arguments) {
    String command =
        Stream.of(arguments).filter(word -> !word.startsWith("-")).findFirst().orElse("");
    if (command.equals("attach")) {
      // Apply KAFKA_OPTS before anything else. The JDK reads its network and security properties
      // only once, and even opening a file can make it read them. The attach command reports any
      // ignored options later.
      KafkaOptions.apply(System.getenv(), note -> {});
    }
    if (command.equals("node") || command.equals("zookeeper")) {
      // Servers need their own logging configuration, because the harness's configuration hides
      // warnings. Logback reads this property once, when the first logger is created.
      System.getProperties()
          .putIfAbsent("logback.configurationFile", "io/rvi/bench/lab/server-logback.xml");
    }
    if (!Path.of(System.getProperty("user.home", "")).isAbsolute()) {
      // Unpack native libraries in the temporary directory. If the user id has no passwd entry,
      // Java reports the home directory as "?", and JNA would create a directory of that name in
      // the working directory.
      NativeLibraries.unpackIn(Path.of(System.getProperty("java.io.tmpdir")));
    }
    // Libraries that use java.util.logging would otherwise print into the progress display.
    Logger.getLogger("").setLevel(Level.SEVERE);
    if (arguments.length > 0 && List.of("cite", "show").contains(arguments[0])) {
      // Disable logging. These commands log nothing, but the schema validator would start Logback,
      // which would take a tenth of their run time.
      System.setProperty("slf4j.provider", NOP_FallbackServiceProvider.class.getName());
      System.setProperty("slf4j.internal.verbosity", "WARN");
    }
    if (Boolean.getBoolean("rvi.portable")) {
      Linux.disable();
    }
    Terminal terminal =
        Terminal.ofProcess(
            System.getProperty("rvi.columns", ""), System.getenv().getOrDefault("NO_COLOR", ""));
    Cli cli = new Cli(new Context(terminal, System.getenv(), Lab.backends()));
    System.exit(cli.run(List.of(arguments)));
  }
}
