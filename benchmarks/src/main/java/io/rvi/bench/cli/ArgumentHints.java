package io.rvi.bench.cli;

import io.rvi.bench.config.KeyNames;
import io.rvi.bench.config.Preset;
import io.rvi.bench.run.Experiments;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Settings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.UnmatchedArgumentException;

/** Suggests a correction for an argument that a command does not accept. */
final class ArgumentHints {
  private ArgumentHints() {}

  /** Returns the hint to append to an error message, or an empty string if there is none. */
  static String of(UnmatchedArgumentException e) {
    CommandSpec command = e.getCommandLine().getCommandSpec();
    return configuration(command, e.getUnmatched())
        .map(ArgumentHints::question)
        .or(() -> subcommand(command, e.getUnmatched()))
        .or(() -> e.getSuggestions().stream().findFirst().map(ArgumentHints::question))
        .orElse("");
  }

  private static String question(String meant) {
    return "; did you mean " + meant + "?";
  }

  /**
   * Suggests the subcommand with the smallest edit distance to the argument. picocli's suggestions
   * compare pairs of letters, so they fail when two letters of a short name are swapped.
   */
  private static Optional<String> subcommand(CommandSpec command, List<String> unmatched) {
    return unmatched.stream()
        .findFirst()
        .filter(word -> !command.subcommands().isEmpty() && !word.startsWith("-"))
        .map(word -> Settings.suggestion(word, command.subcommands().keySet()));
  }

  /** Whether a bare word is a preset, a file or a setting, each of which needs its option. */
  static boolean isConfiguration(String word) {
    return preset(word).isPresent() || isFile(word) || word.contains("=");
  }

  private static Optional<String> preset(String word) {
    return Stream.of(Preset.values())
        .map(Preset::label)
        .filter(label -> label.equalsIgnoreCase(word.replaceFirst("^--", "")))
        .findFirst()
        .map(label -> "--preset " + label);
  }

  private static boolean isFile(String word) {
    return !word.startsWith("-") && word.matches("(?i)[^=]*\\.(ya?ml|json)");
  }

  private static Optional<String> configuration(CommandSpec command, List<String> unmatched) {
    if (unmatched.isEmpty()) {
      return Optional.empty();
    }
    String first = unmatched.get(0);
    Optional<String> preset = preset(first);
    if (command.parent() == null) {
      return preset.map("rvi run "::concat);
    }
    if (command.findOption("-P") == null) {
      return Optional.empty();
    }
    if (isFile(first)) {
      return Optional.of("-c " + first);
    }
    Optional<String> next =
        unmatched.stream().skip(1).findFirst().filter(text -> !text.startsWith("-"));
    return preset.or(() -> setting(first, next).map("-P "::concat));
  }

  /**
   * Extracts the {@code key=value} that the user probably meant from JMH's {@code -p}, Java's
   * {@code -D}, a long option or a plain {@code key=value} argument.
   */
  private static Optional<String> setting(String first, Optional<String> next) {
    if (first.equals("-p") || first.equals("-D")) {
      return next.filter(text -> text.contains("=")).or(() -> Optional.of("KEY=VALUE"));
    }
    String[] pair = first.replaceFirst("^(--|-[pD])", "").split("=", 2);
    Optional<String> value = pair.length == 2 ? Optional.of(pair[1]) : next;
    KeyNames names = new KeyNames().add("", Experiments.runKeys());
    names.addYielding(
        "",
        CommonSettings.all().stream().filter(key -> !names.all().containsKey(key.key())).toList());
    // A name with a dot is taken as a backend's key, because no option name contains a dot.
    return names
        .find(pair[0])
        .filter(match -> match.unit().isEmpty())
        .map(KeyNames.Match::key)
        .or(() -> Optional.of(pair[0]).filter(key -> key.contains(".") && value.isPresent()))
        .map(key -> key + "=" + value.orElse("VALUE"));
  }
}
