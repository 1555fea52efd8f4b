package io.rvi.bench.cli.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.run.Experiments;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that each configuration key has the same effect on a JMH command as on {@code rvi run}, or
 * else that rvi reports the difference.
 */
@Tag("slow")
final class ConfiguredJmhTest {
  /** Values to try for a key. Each type of key accepts at least one of them. */
  private static final List<String> CANDIDATES =
      List.of(
          "2", "1", "7", "40", "700", "7s", "700ms", "70ms", "7ms", "7min", "2KiB", "2MiB",
          "128MiB", "true", "false", "0.7");

  /** Values for the keys that accept only certain words. */
  private static final Map<String, String> WORDS =
      Map.ofEntries(
          Map.entry("preset", "standard"),
          Map.entry("backend", "raft"),
          Map.entry("allow", "linger"),
          Map.entry("flush", "each"),
          Map.entry("workload", "src/main/resources/examples/workload.yaml"),
          Map.entry("topology", "embedded"),
          Map.entry("zookeeper", "localhost:2181"),
          Map.entry("experiment", "outage"),
          Map.entry("arrivals", "poisson"),
          Map.entry("outageFlush", "every"),
          Map.entry("outageEvents", "follower-kill"),
          Map.entry("outageEventsElsewhere", "follower-kill"),
          Map.entry("outageMinorEvents", "follower-kill"),
          Map.entry("durabilityFlush", "group"),
          Map.entry("durabilityEvents", "all"),
          Map.entry("isr.truncation", "high-watermark"),
          Map.entry("deployments", "raft/group"),
          Map.entry("faults", "[{fault: kill, at: 2s, for: 3s, aim: leader}]"));

  private static final String LOAD = "ratePerSecond: 40;duration: 2s;repetitions: 2;warmup: 1s";

  /** The keys that the benchmark has refused, although their values were valid. */
  private final Set<String> refused = new HashSet<>();

  @TempDir private Path directory;

  /** A checked command line, with the warnings that rvi gives for it. */
  private record Asked(PlannedCommand planned, List<String> warnings) {
    JmhOptions options() {
      return planned.options();
    }

    List<Combination> combinations() {
      return planned.combinations();
    }

    String arguments() {
      return String.join(" ", new GivenOptions(options(), null).arguments());
    }

    /** Returns everything that determines what the forks do and where they write. */
    List<Object> effect() {
      return List.of(
          combinations(),
          arguments(),
          options().forkKeys(),
          options().output(),
          List.copyOf(planned.selection().values(options(), "dataDir")));
    }

    boolean warnsOf(String key) {
      Pattern word = Pattern.compile("(^| )" + Pattern.quote(key) + "($|[ ,:])");
      return warnings.stream().anyMatch(warning -> word.matcher(warning).find());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "LatencyByReplicas",
        "OpenLoopLatency",
        "AppendLatency",
        "FailuresTolerated",
        "Failover"
      })
  void shouldPassEachKeyOfARunToJmhOrReportIt(String benchmark) throws Exception {
    Map<String, Setting<?>> keys = new LinkedHashMap<>();
    Experiments.runKeys().forEach(key -> keys.put(key.key(), key));
    // This key needs a jar of backends. OutsideBackendTest runs JMH with such a jar.
    keys.remove("backendPath");

    assertPassedOrReported(keys, benchmark);
  }

  /** Tests only one benchmark, because all of them take these keys through the same parameter. */
  @Test
  void shouldPassEachKeyOfABackendToJmhOrReportIt() throws Exception {
    Map<String, Setting<?>> keys = new LinkedHashMap<>();
    CommonSettings.all().forEach(key -> keys.put(key.key(), key));
    for (String backend : List.of("isr", "raft")) {
      Lab.backend(backend).settings().stream()
          .filter(key -> !CommonSettings.all().contains(key))
          .forEach(key -> keys.put(backend + "." + key.key(), key));
    }
    // Skip this backend setting, because the run's "flush" key replaces it.
    keys.remove(CommonSettings.FLUSH.key());
    keys.remove("raft.raft.transport"); // It has only one value.

    assertPassedOrReported(keys, "FailuresTolerated");
  }

  private void assertPassedOrReported(Map<String, Setting<?>> keys, String benchmark)
      throws Exception {
    List<Object> plain = ask("", benchmark).effect();
    List<String> untried = new ArrayList<>();
    List<String> ignored = new ArrayList<>();

    for (Map.Entry<String, Setting<?>> key : keys.entrySet()) {
      Optional<Asked> changed = change(key.getKey(), key.getValue(), benchmark);
      if (changed.isEmpty()) {
        if (!refused.contains(key.getKey())) {
          untried.add(key.getKey());
        }
      } else if (changed.get().effect().equals(plain) && !changed.get().warnsOf(key.getKey())) {
        ignored.add(key.getKey());
      }
    }

    assertThat(untried).as("keys that need a value in WORDS").isEmpty();
    assertThat(ignored).as("keys that were ignored silently").isEmpty();
  }

  /** Returns the command with the key set to the first valid candidate that is not its default. */
  private Optional<Asked> change(String key, Setting<?> setting, String benchmark)
      throws Exception {
    List<String> values = WORDS.containsKey(key) ? List.of(WORDS.get(key)) : CANDIDATES;
    for (String value : values) {
      try {
        if (!setting.parse(value).equals(setting.parse(setting.defaultText()))) {
          return Optional.of(ask(key + ": " + value, benchmark));
        }
      } catch (SettingException | ConfigException unsuitable) {
        // The next value may suit this key.
        if (String.valueOf(unsuitable.getMessage()).contains("cannot apply it")) {
          refused.add(key);
        }
      }
    }
    return Optional.empty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"LatencyByReplicas", "OpenLoopLatency"})
  void shouldTakeTheLoadOfATrialFromTheFile(String benchmark) throws Exception {
    Asked asked = ask(LOAD, benchmark);

    assertThat(asked.warnings()).isEmpty();
    assertThat(asked.combinations())
        .isNotEmpty()
        .allSatisfy(
            one -> {
              assertThat(one.forks()).isEqualTo(2);
              assertThat(one.params())
                  .containsAllEntriesOf(
                      Map.of("ratePerSecond", "40", "seconds", "2", "warmUpSeconds", "1"));
            });
  }

  @Test
  void shouldLetTheCommandLineWinAndSaySo() throws Exception {
    Asked asked =
        ask(LOAD, "LatencyByReplicas -p ratePerSecond=50 -p seconds=3 -p warmUpSeconds=-1 -f 4");

    Combination only = asked.combinations().get(0);
    assertThat(only.forks()).isEqualTo(4);
    assertThat(only.params())
        .containsAllEntriesOf(Map.of("ratePerSecond", "50", "seconds", "3", "warmUpSeconds", "-1"));
    assertThat(asked.warnings())
        .map(warning -> warning.replaceFirst(" \\(.*\\)", ""))
        .containsExactlyInAnyOrder(
            "ratePerSecond: overridden by -p ratePerSecond",
            "duration: overridden by -p seconds",
            "warmup: overridden by -p warmUpSeconds",
            "repetitions: overridden by -f");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          duration: 10s;warmup: 6s             | AppendLatency            | -r 2000ms -w 2000ms            | 0
          duration: 10s;warmup: 6s             | Append                   | -i 5 -wi 3 -r 2000ms -w 2000ms | 0
          duration: 10s;warmup: 6s             | AppendLatency -i 1 -wi 1 | -i 1 -wi 1                     | 0
          warmupMax: 1min;repetitions: 5       | ReadLatency              | -f 5                           | 60
          warmupMax: 1min;repetitions: 5       | ReadLatency -bm ss       | -bm ss -f 5                    | 60
          duration: 10s                        | AppendLatency -bm avgt   | -bm avgt -r 2000ms             | 480
          warmupMax: 1min                      | ReadLatency -w 1s        | -w 1s                          | 0
          repetitions: 2;latencyRepetitions: 5 | ReadLatency              | -f 5                           | 480
          repetitions: 2;latencyRepetitions: 5 | ReadLatency Failover     | -f 2                           | 480
          """)
  void shouldSetTheForksAndIterationsOfABenchmarkThatJmhTimes(
      String file, String line, String arguments, String warmUpMax) throws Exception {
    Asked asked = ask(file, line);

    assertThat(asked.arguments()).isEqualTo(arguments);
    assertThat(asked.planned().selection().values(asked.options(), "warmUpMaxSeconds"))
        .containsExactly(warmUpMax);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          resumeMax: 2s                             | FailuresTolerated        | resumeMaxMs   | 2000
          lossRecords: 7                            | FailuresTolerated        | lossRecords   | 7
          arrivals: poisson                         | OpenLoopLatency          | arrivals      | poisson
          ratePerSecond: 40;outageRatePerSecond: 700 | Failover                 | ratePerSecond | 700
          ratePerSecond: 40;outageRatePerSecond: 700 | Failover OpenLoopLatency | ratePerSecond | 40
          warmup: 1s;warmupMax: 1min                | OpenLoopLatency          | warmUpSeconds | -1
          duration: 1500ms                          | OpenLoopLatency          | seconds       | 2
          recordBytes: [100B, 4KiB]                 | LatencyByReplicas        | recordBytes   | 100 4096
          """)
  void shouldSetAParameterFromItsKey(String file, String line, String parameter, String values)
      throws Exception {
    assertThat(ask(file, line).combinations().stream().map(one -> one.params().get(parameter)))
        .containsOnly(values.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          duration: 2s;warmup: 1s     | FailuresTolerated LatencyByReplicas | not used by FailuresTolerated: warmup, duration
          ratePerSecond: 40           | AppendLatency                       | not used by AppendLatency: ratePerSecond
          duration: 2s;warmup: 1s     | AppendLatency -bm ss                | not used by AppendLatency: warmup, duration
          warmupMax: 1min             | OpenLoopLatency                     | not used by OpenLoopLatency: warmupMax
          duration: 1500ms            | OpenLoopLatency                     | rounded up to 2s
          duration: 9s                | Append OpenLoopLatency              | not used by AppendLatency, AppendThroughput
          outageEvents: follower-kill | Failover                            | takes its events from -p event
          """)
  void shouldSayWhatABenchmarkCannotHonour(String file, String line, String warning)
      throws Exception {
    Asked asked = ask(file, line);

    assertThat(asked.warnings()).singleElement().asString().contains(warning);
    assertThat(asked.options().deviations()).isNotEmpty();
  }

  /**
   * Builds and checks a command with a configuration file. Semicolons separate the lines of {@code
   * yaml}.
   */
  private Asked ask(String yaml, String line) throws Exception {
    Path file = Files.writeString(directory.resolve("run.yaml"), yaml.replace(';', '\n'));
    JmhOptions options = new JmhOptions(List.of(line.split(" ", -1)));
    Selection selection = new Selection(options);
    List<String> warnings = new ArrayList<>(options.configure(file, Map.of(), true));
    return new Asked(Preflight.plan(options, selection, warnings::add), warnings);
  }
}
