package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.Input;
import io.rvi.bench.config.Origin;
import io.rvi.bench.config.Problems;
import io.rvi.bench.docs.Page;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.os.ChildJvm;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.reference.common.BackendJars;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that the commands, YAML files, keys and Java examples in the manual of 1.0.0 still work.
 * The manual comes from git history. An item must fail exactly if an entry of the changelog ends
 * with a comment that names it, as in {@code <!-- breaks: key jmh -->}.
 */
@Tag("slow")
@EnabledOnOs({OS.LINUX, OS.MAC})
final class ReleasedManualTest {
  private static final String RELEASE = "b09f8915";
  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final String KEYS = "docs/reference/configuration.md";
  private static final Pattern KEY = Pattern.compile("(?m)^\\| `([^`]+)` \\|");
  private static final Pattern BREAK = Pattern.compile("<!-- breaks: (.+?) -->");
  private static final Pattern PUBLIC_CLASS = Pattern.compile("public class (\\w+)");

  /** Stands in for the reader's checkout: the old manual, and today's examples and results. */
  @TempDir Path root;

  @Test
  void shouldBreakOnlyWhatTheChangelogLists() throws Exception {
    unpack();
    Map<String, String> outcomes = new TreeMap<>();
    outcomes.putAll(compileExamples());
    outcomes.putAll(lookUpKeys());
    outcomes.putAll(runIsolated());
    assertThat(outcomes)
        .as("an item of each kind")
        .containsKeys("README.md java 1", "README.md yaml 1", "key backend", "rvi cite latest");

    outcomes.values().removeIf(String::isEmpty);

    assertThat(outcomes.keySet())
        .as(
            "Mend each failure, or add <!-- breaks: ITEM --> to its entry in CHANGELOG.md:%n%s%n",
            outcomes)
        .containsExactlyInAnyOrderElementsOf(
            breaks(Files.readString(Page.ROOT.resolve("CHANGELOG.md"))));
  }

  @Test
  void shouldTakeAnExemptionOnlyFromAnEntryOfTheChangelog() {
    String changelog =
        """
        - Use b and c. <!-- breaks: key a --> <!-- breaks: rvi run --d -->
        - Replace `rvi show`.
        <!-- breaks: key e -->
        - <!-- breaks: key f -->
        """;

    assertThat(breaks(changelog)).containsExactlyInAnyOrder("key a", "rvi run --d");
  }

  @Test
  void shouldRunNoCommandThatConnectsOrChangesABundle() {
    for (String name : List.of("attach", "node", "zookeeper", "index", "unknown")) {
      assertThat(ManualRun.harmless(List.of(name, "x"))).isEmpty();
    }
    for (String name : List.of("run", "jmh", "doctor", "sensitivity")) {
      assertThat(ManualRun.harmless(List.of(name, "x"))).contains(List.of("plan", "x"));
    }
    assertThat(ManualRun.harmless(List.of("report", "x", "--renew"))).isEmpty();
  }

  private static Set<String> breaks(String changelog) {
    return changelog
        .lines()
        .filter(line -> line.matches("- [^<].*"))
        .flatMap(line -> BREAK.matcher(line).results().map(match -> match.group(1)))
        .collect(Collectors.toSet());
  }

  private void unpack() throws Exception {
    String archive = root.resolve("manual.tar").toString();
    // This fails in a shallow clone, which "git fetch --unshallow" completes.
    execute(
        "git", "-C", Page.ROOT.toString(), "archive", "-o", archive, RELEASE, "README.md", "docs");
    execute("tar", "-xf", archive);
    // Copy only the published results, because a developer's own would change what "latest" names.
    for (String file :
        execute("git", "-C", Page.ROOT.toString(), "ls-files", "-z", "results").split("\0", 0)) {
      Files.createDirectories(root.resolve(file).getParent());
      Files.copy(Page.ROOT.resolve(file), root.resolve(file));
    }
    Files.createSymbolicLink(root.resolve("benchmarks"), Page.ROOT.resolve("benchmarks"));
    // Lets Checkout, and so the paths in commands, resolve to this directory.
    Files.createDirectory(root.resolve(".mvn"));
  }

  /** Also packs the example backend where the manual's command looks for it. */
  private Map<String, String> compileExamples() throws IOException {
    Map<String, String> outcomes = new TreeMap<>();
    for (Page page : Page.manualOf(root)) {
      List<String> blocks = page.blocks("java");
      for (int i = 0; i < blocks.size(); i++) {
        String name =
            PUBLIC_CLASS.matcher(blocks.get(i)).results().findFirst().orElseThrow().group(1);
        Path source = Files.writeString(root.resolve(name + ".java"), blocks.get(i));
        outcomes.put(
            root.relativize(page.file()) + " java " + (i + 1),
            compile(root.resolve("target/examples"), Stream.of(source)));
      }
    }
    Path backend = root.resolve("docs/example-backend");
    Path classes = root.resolve("target/solo");
    try (Stream<Path> sources = Files.list(backend.resolve("solo"))) {
      outcomes.put(
          "docs/example-backend",
          compile(classes, sources)
              + tool(
                  "jar",
                  List.of("cf", classes + ".jar", "-C", classes, ".", "-C", backend, "META-INF")));
    }
    return outcomes;
  }

  private static String compile(Path classes, Stream<Path> sources) {
    List<Object> arguments =
        new ArrayList<>(List.of("-proc:none", "-cp", CLASS_PATH, "-d", classes));
    sources.forEach(arguments::add);
    return tool("javac", arguments);
  }

  /** Runs a tool of the JDK, and returns its failure or an empty text. */
  private static String tool(String name, List<Object> arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    String[] words = arguments.stream().map(Object::toString).toArray(String[]::new);
    int code = ToolProvider.findFirst(name).orElseThrow().run(out, out, words);
    return code == 0 ? "" : name + " failed: " + text;
  }

  /** Today's page stands for the code, from which {@code ReferencePagesTest} generates it. */
  private Map<String, String> lookUpKeys() throws IOException {
    Set<String> today = new HashSet<>(keys(Page.ROOT));
    // The page gives one spelling of a key that also works with its backend's prefix.
    new RunConfigReader(Lab.backends())
        .read(new ConfigSources(null, Map.of(), List.of()))
        .assignments()
        .forEach(one -> today.add(one.key()));
    return keys(root).stream()
        .collect(
            Collectors.toMap(
                key -> "key " + key, key -> today.contains(readAs(key)) ? "" : "gone"));
  }

  private static String readAs(String key) {
    Input given = new Input(key, "0ms", new Origin(Origin.Kind.COMMAND_LINE, "-P"));
    return CellKeys.asRoundTrip(given, new Problems()).key();
  }

  private static Set<String> keys(Path checkout) throws IOException {
    return KEY.matcher(Files.readString(checkout.resolve(KEYS)))
        .results()
        .map(match -> match.group(1))
        .collect(Collectors.toSet());
  }

  /**
   * No program is on the JVM's path and no host name resolves, so it cannot reach the hosts in the
   * manual's examples. Its heap is fixed, because a plan depends on it.
   */
  private Map<String, String> runIsolated() throws Exception {
    // In a distribution's layout, rvi starts no build to find a reference backend's jars.
    Path lib = Files.createDirectory(root.resolve("lib"));
    Path core =
        Path.of(BackendJars.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    execute("cp", "-R", core.toString(), lib.toString());
    for (String backend : List.of("kafka", "etcd", "mysql")) {
      Files.createSymbolicLink(lib.resolve(backend), BackendJars.of(backend).directory());
    }
    ProcessBuilder jvm =
        ChildJvm.builder(
            List.of(
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx1500m",
                "-Djdk.net.hosts.file=/dev/null",
                "-cp",
                lib.resolve(core.getFileName()) + ":" + CLASS_PATH,
                ManualRun.class.getName()));
    jvm.environment().clear();
    jvm.environment().put("LC_ALL", "C.UTF-8");
    jvm.environment().put("PATH", Files.createDirectory(root.resolve("no-programs")).toString());
    execute(jvm);
    return JsonMapper.shared()
        .readerForMapOf(String.class)
        .readValue(Files.readString(root.resolve(ManualRun.OUTCOMES)));
  }

  private String execute(String... command) throws Exception {
    return execute(new ProcessBuilder(command));
  }

  /** Requires a program to succeed, and returns its output. */
  private String execute(ProcessBuilder builder) throws Exception {
    Path log = root.resolve("output.log");
    Process process =
        builder
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      int code = process.waitFor();
      String output = Files.readString(log);
      assertThat(code).as("%s%n%s", builder.command(), output).isZero();
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}
