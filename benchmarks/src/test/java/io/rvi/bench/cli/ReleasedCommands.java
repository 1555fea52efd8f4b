package io.rvi.bench.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Derives commands from a release's manual, keys and bundles, and records their exit codes for
 * {@link Replay}. {@code .ci/compat record} compiles it against the release.
 */
final class ReleasedCommands {
  private ReleasedCommands() {}

  /** Takes the release's checkout and the list to write. */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    BundleCommands bundles = new BundleCommands();
    Set<List<String>> commands = new LinkedHashSet<>();
    commands.addAll(new ManualCommands(Path.of(arguments[0]), bundles.example()).all());
    commands.addAll(KeyCommands.all());
    commands.addAll(bundles.all());
    List<String> lines = new ArrayList<>();
    for (List<String> command : commands) {
      lines.add(Replay.line(Replay.run(command).code(), command));
    }
    Files.write(Path.of(arguments[1]), lines);
  }
}
