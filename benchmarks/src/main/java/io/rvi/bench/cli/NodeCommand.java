package io.rvi.bench.cli;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ServerSpecs;
import io.rvi.bench.config.UserPaths;
import io.rvi.bench.lab.ServerProcess;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.Terminal;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Runs one server of a backend in this process. */
@Command(description = "Run one backend node until standard input closes.")
final class NodeCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "FILE",
      description =
          "JSON or YAML file describing the node: backend, cluster, id, listen, peers, ...")
  private Path spec = Path.of("");

  private final Context context;

  NodeCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    return process(context, ServerSpecs::node).runNode(spec);
  }

  /**
   * Reads the spec file for one kind of server. It is implemented by the methods of {@link
   * ServerSpecs}.
   */
  interface SpecKind {
    String read(Path file, String home, Consumer<String> notes);
  }

  /**
   * Creates a server process. If the spec is invalid, the process reports that in one line of JSON,
   * as it does for any other startup failure.
   */
  static ServerProcess process(Context context, SpecKind kind) {
    Terminal terminal = context.terminal();
    String home = UserPaths.home(context.environment());
    return new ServerProcess(
        System.in,
        terminal.out(),
        file -> {
          try {
            return kind.read(file, home, note -> terminal.say("note: " + note));
          } catch (ConfigException e) {
            throw new StartException(
                StartException.Kind.CONFIGURATION, String.join(" | ", e.problems()), e);
          }
        });
  }
}
