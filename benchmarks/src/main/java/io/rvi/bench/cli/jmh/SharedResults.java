package io.rvi.bench.cli.jmh;

import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.jmh.ClusterParams;
import io.rvi.bench.jmh.ParamsCopy;
import io.rvi.bench.jmh.StandIns;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.os.Secrets;
import io.rvi.bench.os.Shareable;
import io.rvi.spi.LogBackend;
import java.io.Serializable;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.RunResult;

/**
 * Converts JMH's parameters and results to the form that every file holds, which has only {@link
 * Shareable} values. The values that a command compares stay apart by their positions in its list.
 */
record SharedResults(StandIns standIns) implements Serializable {
  /** Matches the JVM flags that forks inherit from {@code ./rvi}, and that affect no figure. */
  private static final Pattern LAUNCHER_FLAG =
      Pattern.compile("-Drvi\\.(columns|launcher|published)=");

  /** Covers the parameters that take any text. {@link ParameterValues} confines the others. */
  static SharedResults of(JmhOptions options) {
    Map<String, Map<String, String>> standIns = new TreeMap<>();
    for (String name :
        Stream.concat(Combination.LOCATIONS.stream(), Stream.of(SettingsParameter.NAME)).toList()) {
      List<String> values = List.copyOf(options.getParameter(name).orElse(List.of()));
      Map<String, String> stored = new TreeMap<>();
      for (String value : values) {
        String hidden =
            values.size() == 1 ? Secrets.HIDDEN : "<hidden-" + (values.indexOf(value) + 1) + ">";
        if (!value.isEmpty()) {
          stored.put(value, name.equals(SettingsParameter.NAME) ? settings(value, hidden) : hidden);
        }
      }
      standIns.put(name, stored);
    }
    return new SharedResults(new StandIns(standIns));
  }

  private static String settings(String text, String hidden) {
    return Stream.of(text.split(ClusterParams.SETTING_END, -1))
        .map(entry -> isShareable(entry) ? entry : entry.split("=", 2)[0] + "=" + hidden)
        .collect(Collectors.joining(ClusterParams.SETTING_END));
  }

  /** Whether every backend that an entry of the settings is meant for admits its value. */
  private static boolean isShareable(String entry) {
    for (LogBackend backend : Lab.backends()) {
      Map<String, String> own = ClusterParams.settingsOf(backend.name(), entry);
      // An entry without a prefix is for the backends that declare its key.
      boolean hasPrefix = entry.startsWith(backend.name() + ":");
      for (Map.Entry<String, String> one : own.entrySet()) {
        if ((hasPrefix || backend.settings().stream().anyMatch(s -> s.key().equals(one.getKey())))
            && !Shareable.admits(backend, one.getKey(), one.getValue())) {
          return false;
        }
      }
    }
    return true;
  }

  List<Combination> combinations(List<Combination> all) {
    return all.stream()
        .map(
            one -> {
              Map<String, String> params = new TreeMap<>(one.params());
              params.replaceAll(standIns::value);
              return new Combination(one.benchmark(), params, one.cells(), one.forks());
            })
        .toList();
  }

  BenchmarkParams params(BenchmarkParams given) {
    List<String> flags =
        given.getJvmArgs().stream()
            .filter(flag -> !LAUNCHER_FLAG.matcher(flag).lookingAt())
            .map(Shareable::jvmFlag)
            .toList();
    Map<String, String> values = new TreeMap<>();
    given
        .getParamsKeys()
        .forEach(name -> values.put(name, standIns.value(name, given.getParam(name))));
    return ParamsCopy.of(given, values, "java", flags);
  }

  List<RunResult> results(Collection<RunResult> given) {
    return given.stream()
        .map(one -> new RunResult(params(one.getParams()), one.getBenchmarkResults()))
        .toList();
  }
}
