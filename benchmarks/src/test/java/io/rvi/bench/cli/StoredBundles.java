package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.run.ResumeJournal;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Runs the commands with which {@code .ci/compat} opens the releases' bundles, one for each line of
 * a file. A JVM for each would take several times as long. The further arguments are interrupted
 * runs. Only the build that began one can resume it, so their journals are read directly.
 */
final class StoredBundles {
  private StoredBundles() {}

  public static void main(String[] arguments) throws IOException, NoSuchBundleException {
    for (String bundle : List.of(arguments).subList(1, arguments.length)) {
      try (ResumeJournal journal = ResumeJournal.open(Path.of(bundle))) {
        System.out.println(bundle + ": " + journal.finished().size() + " trials in its journal");
      }
    }
    List<String> commands = Files.readAllLines(Path.of(arguments[0]));
    long failed = commands.stream().filter(command -> !succeeds(command)).count();
    System.out.println(failed + " of " + commands.size() + " commands failed");
    System.exit(failed == 0 ? 0 : 1);
  }

  private static boolean succeeds(String command) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, UTF_8);
    Terminal terminal = new Terminal(stream, stream, false, false, 120);
    int code =
        new Cli(new Context(terminal, Map.of(), Lab.backends()))
            .run(List.of(command.split(" ", -1)));
    if (code != 0) {
      System.out.printf("rvi %s: exit code %d%n%s", command, code, output.toString(UTF_8));
    }
    return code == 0;
  }
}
