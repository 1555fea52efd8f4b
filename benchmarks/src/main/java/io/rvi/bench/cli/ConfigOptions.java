package io.rvi.bench.cli;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigFile;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.UserPaths;
import io.rvi.bench.run.ResumeJournal;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.terminal.Context;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that make up a configuration. */
final class ConfigOptions {
  @Option(
      names = "--preset",
      paramLabel = "NAME",
      description = "Preset to start from (default: quick); \"rvi config\" lists the names.")
  private @Nullable String preset;

  @Option(
      names = {"-c", "--config"},
      paramLabel = "FILE",
      description = "YAML file of settings; \"rvi config\" lists the keys.")
  private @Nullable Path file;

  @Option(
      names = "-P",
      paramLabel = "KEY=VALUE",
      description = "Set a key, overriding the file and environment. Repeatable.")
  private List<String> properties = new ArrayList<>();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "DIR",
      description = "Directory for result bundles (default: results).")
  private @Nullable String output;

  @Option(names = "--seed", paramLabel = "N", description = "Seed for all random choices.")
  private @Nullable String seed;

  private @Nullable ConfigFile content;

  /**
   * The notes that were already printed. A command may read its configuration several times, but
   * prints each note once.
   */
  private final Set<String> noted = new HashSet<>();

  RunConfig read(Context context) {
    return read(context, List.of());
  }

  /**
   * Reads the configuration with additional {@code key=value} settings that override all others.
   */
  RunConfig read(Context context, List<String> more) {
    return read(context, more, context.terminal()::say);
  }

  RunConfig read(Context context, List<String> more, Consumer<String> notes) {
    List<String> all = new ArrayList<>(properties);
    addOption("preset", preset, all);
    addOption("output", output, all);
    addOption("seed", seed, all);
    all.addAll(more);
    if (file != null && content == null) {
      content = ConfigFile.read(UserPaths.expand(file, UserPaths.home(context.environment())));
    }
    return new RunConfigReader(context.backends())
        .read(
            new ConfigSources(file, context.environment(), all),
            content,
            note -> {
              if (noted.add(note)) {
                notes.accept("note: " + note);
              }
            });
  }

  /**
   * Reads the configuration of an interrupted run. Options on the current command line override the
   * stored ones.
   */
  RunConfig read(Context context, ResumeJournal journal) {
    Path stored = journal.input();
    if (file == null && Files.exists(stored)) {
      file = stored;
    }
    Path home = journal.bundle().resolve("..").normalize();
    if (output != null
        && !isSameDirectory(
            UserPaths.expand(output, UserPaths.home(context.environment())), home)) {
      throw new ConfigException(
          "--output: a resumed run stays in " + home + "; leave the option out");
    }
    properties.addAll(0, journal.options());
    output = home.toString();
    try {
      return read(context);
    } catch (ConfigException e) {
      List<String> problems = new ArrayList<>(e.problems());
      problems.add("--resume restores other options, but paths and hosts must be given again");
      throw ConfigException.of(problems);
    }
  }

  private static boolean isSameDirectory(String given, Path directory) {
    try {
      return Files.isSameFile(Path.of(given), directory);
    } catch (IOException | InvalidPathException e) {
      return false;
    }
  }

  /**
   * Returns the content that the configuration file had at the first call of {@link #read}, so that
   * it can be stored in the bundle.
   */
  @Nullable ConfigFile file() {
    return content;
  }

  static void addOption(String key, @Nullable String text, List<String> properties) {
    if (text != null) {
      properties.add(key + "=" + text);
    }
  }
}
