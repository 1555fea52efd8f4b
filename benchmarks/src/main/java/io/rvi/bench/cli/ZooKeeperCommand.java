package io.rvi.bench.cli;

import io.rvi.bench.config.ServerSpecs;
import io.rvi.bench.terminal.Context;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Runs one ZooKeeper server in this process. */
@Command(description = "Run one ZooKeeper server until standard input closes.")
final class ZooKeeperCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "FILE",
      description =
          "JSON or YAML file describing the server: id, client, quorum, election, tickMs, dataDir.")
  private Path spec = Path.of("");

  private final Context context;

  ZooKeeperCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    return NodeCommand.process(context, ServerSpecs::zooKeeper).runZooKeeper(spec);
  }
}
