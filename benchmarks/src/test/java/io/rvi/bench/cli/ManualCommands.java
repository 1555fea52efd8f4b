package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rvi.bench.docs.ShellLine;
import io.rvi.bench.result.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The commands in a release's manual and help, with {@code plan} in place of a run, and commands
 * that read its sample files. Their files are copied to {@code inputs/}, because users keep their
 * own copies.
 */
final class ManualCommands {
  private static final String EXAMPLES = "benchmarks/src/main/resources/examples";
  private static final Set<String> RUNS = Set.of("run", "jmh", "doctor", "sensitivity");
  private static final Pattern BLOCK = Pattern.compile("(?s)```(\\w*)\n(.*?)```");
  private static final Pattern SPAN = Pattern.compile("`([^`\n]+)`");
  private static final Pattern SOME_BUNDLE = Pattern.compile("BUNDLE\\w*|results/[A-Z]+");

  private final Path checkout;
  private final String bundle;
  private final List<List<String>> commands = new ArrayList<>();

  /** Takes the bundle that stands in for a placeholder. */
  ManualCommands(Path checkout, String bundle) {
    this.checkout = checkout;
    this.bundle = bundle;
  }

  List<List<String>> all() throws IOException {
    for (Path page : files(".md", "README.md", "docs")) {
      addPage(Files.readString(page));
    }
    for (String name : Replay.names()) {
      commands.add(List.of("help", name));
      addCode(HelpExamples.section(name), sample());
    }
    for (Path file : files(".yaml", EXAMPLES, "results")) {
      addFile(Files.readString(file), file.getFileName().toString());
    }
    return commands;
  }

  private List<Path> files(String extension, String... places) throws IOException {
    List<Path> found = new ArrayList<>();
    for (String place : places) {
      try (Stream<Path> files = Files.walk(checkout.resolve(place))) {
        files.filter(file -> file.toString().endsWith(extension)).sorted().forEach(found::add);
      }
    }
    return found;
  }

  private String sample() throws IOException {
    return Files.readString(checkout.resolve(EXAMPLES).resolve("mine.yaml"));
  }

  private void addPage(String page) throws IOException {
    // A file that the reader is meant to write is the page's last block of YAML so far.
    String ownFile = sample();
    for (var block : BLOCK.matcher(page).results().toList()) {
      if (block.group(1).equals("yaml")) {
        ownFile = block.group(2).stripIndent();
        addFile(ownFile, "manual.yaml");
      } else {
        addCode(block.group(2), ownFile);
      }
    }
    for (var span : SPAN.matcher(BLOCK.matcher(page).replaceAll("")).results().toList()) {
      addCode(span.group(1), ownFile);
    }
  }

  /** A file does not say what it is for, so it is given to everything that reads one. */
  private void addFile(String text, String name) throws IOException {
    String file = input(text, name);
    commands.add(List.of("plan", "-c", file));
    commands.add(List.of("plan", "-P", "experiment=latency", "-P", "workload=" + file));
    commands.add(List.of("predict", file));
  }

  private void addCode(String code, String ownFile) throws IOException {
    for (String text : code.replace("\\\n", " ").lines().map(String::strip).toList()) {
      for (ShellLine line : ShellLine.in(text).toList()) {
        if (!line.environment().isEmpty()) {
          throw new IllegalStateException("a list cannot hold the variables of: " + text);
        }
        List<String> command = new ArrayList<>(line.arguments());
        if (RUNS.contains(command.get(0))) {
          command.set(0, "plan");
          command.replaceAll(word -> word.equals("--vary") ? "-P" : word);
        }
        for (int i = 1; i < command.size(); i++) {
          boolean isOutput = command.get(i - 1).equals("--to");
          command.set(i, isOutput ? Replay.OUTPUT : filledIn(command.get(i), ownFile));
        }
        // The gate verifies all bundles in a step of its own, which takes minutes.
        if (Replay.isReplayable(command) && !command.equals(List.of("verify"))) {
          commands.add(command);
        }
      }
    }
  }

  private String filledIn(String word, String ownFile) throws IOException {
    if (SOME_BUNDLE.matcher(word).matches()) {
      return bundle;
    }
    if (!word.endsWith(".yaml")) {
      return word;
    }
    String key = word.substring(0, word.indexOf('=') + 1);
    Path file = checkout.resolve(word.substring(key.length()));
    return key
        + input(Files.exists(file) ? Files.readString(file) : ownFile, "" + file.getFileName());
  }

  /** Stores a file under a hash of its text, so that the releases share the equal ones. */
  private static String input(String text, String name) throws IOException {
    Path directory = Path.of("inputs", Sha256.of(text.getBytes(UTF_8)).substring(0, 8));
    Files.createDirectories(directory);
    return Files.writeString(directory.resolve(name), text).toString();
  }
}
