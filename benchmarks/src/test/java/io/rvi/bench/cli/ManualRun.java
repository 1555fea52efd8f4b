package io.rvi.bench.cli;

import io.rvi.bench.bundle.Catalog;
import io.rvi.bench.docs.DocumentedCommand;
import io.rvi.bench.docs.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tries the commands and YAML files of the manual in the working directory. {@link
 * ReleasedManualTest} starts it in an isolated JVM.
 */
final class ManualRun {
  /** The file that maps each command or YAML file to its failure, or to an empty text. */
  static final String OUTCOMES = "outcomes.json";

  private static final Set<String> MEASURING = Set.of("run", "jmh", "doctor", "sensitivity");

  /** The commands that open no connection. */
  private static final Set<String> OFFLINE =
      Set.of(
          "cite",
          "compare",
          "completion",
          "config",
          "export",
          "help",
          "plan",
          "predict",
          "report",
          "review",
          "show",
          "verify");

  /** The commands that do something quick without an argument. Prose names others without any. */
  private static final Set<String> COMPLETE =
      Set.of("completion", "config", "help", "plan", "show");

  private static final String OWN_FILE = "own.yaml";

  private final Map<String, String> outcomes = new TreeMap<>();
  private final String bundle;

  private ManualRun() throws Exception {
    Catalog catalog = new Catalog(Path.of("results"), null, note -> {});
    bundle = catalog.find("zones", warning -> {}).directory().toString();
  }

  public static void main(String[] arguments) throws Exception {
    ManualRun run = new ManualRun();
    Path root = Path.of("").toAbsolutePath();
    List<Page> pages = Page.manualOf(root);
    String readmesFile = Page.read(root.resolve("README.md")).blocks("yaml").get(0);
    for (Page page : pages) {
      run.tryPage(page, root.relativize(page.file()).toString(), readmesFile);
    }
    Files.writeString(Path.of(OUTCOMES), JsonMapper.shared().writeValueAsString(run.outcomes));
    System.exit(0);
  }

  private void tryPage(Page page, String name, String readmesFile) throws IOException {
    // The files of attach are fragments that name the reader's own clusters.
    List<String> files = name.endsWith("/attach.md") ? List.of() : page.blocks("yaml");
    for (int i = 0; i < files.size(); i++) {
      Files.writeString(Path.of(OWN_FILE), files.get(i));
      String[] reader =
          name.endsWith("/predict.md")
              ? new String[] {"predict", OWN_FILE}
              : new String[] {"plan", "-c", OWN_FILE};
      attempt(name + " yaml " + (i + 1), () -> new Shell().run(0, (Object[]) reader));
    }
    Files.writeString(Path.of(OWN_FILE), files.isEmpty() ? readmesFile : files.get(0));
    for (DocumentedCommand command : DocumentedCommand.on(page)) {
      attempt("rvi " + String.join(" ", command.arguments()), () -> tryCommand(command));
    }
  }

  private void tryCommand(DocumentedCommand command) throws IOException {
    Usage.requireAccepted(command);
    Optional<List<String>> harmless = harmless(command.arguments());
    if (harmless.isPresent()) {
      List<String> words = new ArrayList<>(harmless.get());
      if (command.name().equals("export") && !words.contains("--to")) {
        words.addAll(List.of("--to", "DIR")); // The bundle that stands in has many loads.
      }
      for (int i = 1; i < words.size(); i++) {
        words.set(i, filledIn(words.get(i - 1), words.get(i)));
      }
      new Shell(command.environment()).run(0, words.toArray());
    }
  }

  /**
   * Returns what to run for a command: itself, or its plan if it measures. Returns empty if it may
   * open a connection or change a bundle, or is incomplete, so that it can only be parsed.
   */
  static Optional<List<String>> harmless(List<String> command) {
    List<String> words = new ArrayList<>(command);
    if (words.equals(List.of("jmh", "-lp"))) {
      return Optional.of(words);
    }
    if (MEASURING.contains(words.get(0))) {
      words.set(0, "plan");
      words.replaceAll(word -> word.equals("--vary") ? "-P" : word);
    }
    return Optional.of(words)
        .filter(all -> OFFLINE.contains(all.get(0)))
        .filter(all -> all.size() > 1 || COMPLETE.contains(all.get(0)))
        .filter(all -> !all.contains("--renew") && !all.contains("--resume"));
  }

  /** Replaces a placeholder, or the name of a file that the reader provides. */
  private String filledIn(String before, String word) throws IOException {
    if (before.equals("--to")) {
      return Files.createTempDirectory(Path.of(""), "to").resolve("output").toString();
    }
    if (before.equals("-c") && !word.contains("/")) {
      return OWN_FILE;
    }
    if (word.matches("BUNDLE\\w*|ID|results/DIRECTORY")) {
      return bundle;
    }
    return word.equals("COMMAND") ? "run" : word;
  }

  private void attempt(String item, Executable action) {
    try {
      action.execute();
      outcomes.putIfAbsent(item, "");
    } catch (Throwable e) {
      outcomes.put(item, e.toString());
    }
  }
}
