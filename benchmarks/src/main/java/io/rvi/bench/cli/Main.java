package io.rvi.bench.cli;

import io.rvi.bench.cli.internal.Context;
import io.rvi.bench.cli.internal.Terminal;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.internal.host.Linux;
import io.rvi.bench.lab.internal.host.NativeLibraries;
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
      // The JDK reads its network and security properties only once, and opening a file can trigger
      // that, so apply them first. The command itself reports any ignored options.
      KafkaOptions.apply(System.getenv(), note -> {});
    }
    if (command.equals("node") || command.equals("zookeeper")) {
      // Servers need their own logging configuration, because the harness's configuration hides
      // warnings. Logback reads this property once, when the first logger is created.
      System.getProperties()
          .putIfAbsent("logback.configurationFile", "io/rvi/bench/lab/server-logback.xml");
    }
    if (!Path.of(System.getProperty("user.home", "")).isAbsolute()) {
      // A user id without a passwd entry has the home directory "?", which JNA would create in the
      // working directory.
      NativeLibraries.unpackIn(Path.of(System.getProperty("java.io.tmpdir")));
    }
    // Libraries that use java.util.logging would otherwise print into the progress display.
    Logger.getLogger("").setLevel(Level.SEVERE);
    if (arguments.length > 0 && List.of("cite", "show").contains(arguments[0])) {
      // These commands log nothing, and starting Logback for the schema validator would take a
      // tenth of their run time.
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
