package io.rvi.bench.cli;

import io.rvi.bench.cli.internal.CliException;
import io.rvi.bench.cli.internal.ExitCode;
import io.rvi.bench.report.internal.review.Need;
import io.rvi.bench.report.internal.review.Requirements;
import io.rvi.bench.report.internal.review.Scenario;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The requirements of a design review. */
final class RequirementOptions {
  private static final Pattern COUNT = Pattern.compile("(crashes|disks)=(\\d)");
  private static final Duration TIME_MIN = Duration.ofNanos(1_000);
  private static final Duration TIME_MAX = Duration.ofHours(1);

  @Option(
      names = "--survive",
      paramLabel = "FAILURE",
      split = ",",
      description =
          "Failures to survive, each on its own: zone, crashes=N, disks=N, power=one or power=all"
              + " (default: a zone in three zones, and else one crash).")
  private List<String> failures = List.of();

  @Option(names = "--p99", paramLabel = "TIME", description = "The highest p99 of append latency.")
  private @Nullable String p99;

  @Option(
      names = "--stall",
      paramLabel = "TIME",
      description = "The longest stall of writes after a crash or a lost zone.")
  private @Nullable String stall;

  @Option(
      names = "--scenario",
      paramLabel = "NAME",
      description =
          "one-site, three-zones or distant-sites (default: follows from --round-trip and"
              + " --survive, or else from the bundles).")
  private @Nullable String scenario;

  @Option(
      names = "--round-trip",
      paramLabel = "TIME",
      description = "The median round trip between your nodes (default: as measured).")
  private @Nullable String roundTrip;

  @Option(
      names = "--fsync",
      paramLabel = "TIME",
      description = "The median fsync time of your disks (default: as measured).")
  private @Nullable String fsync;

  /** The bundles' usual requirements give the network, unless an option implies one. */
  Requirements read(Requirements usual) {
    Map<Need, Double> needs = new EnumMap<>(Need.class);
    failures.forEach(failure -> add(failure.strip(), needs));
    boolean losesZone = needs.containsKey(Need.ZONE);
    boolean isUsual = scenario == null && roundTrip == null && !losesZone;
    double tripMs = isUsual ? usual.roundTripMs() : millis("--round-trip", roundTrip);
    Scenario chosen = isUsual ? usual.scenario() : scenario(tripMs, losesZone);
    if (failures.isEmpty()) {
      needs.putAll(Requirements.usual(chosen, tripMs).needs());
    }
    needs.put(Need.P99, millis("--p99", p99));
    needs.put(Need.STALL, millis("--stall", stall));
    return new Requirements(chosen, tripMs, millis("--fsync", fsync), needs);
  }

  private static void add(String failure, Map<Need, Double> needs) {
    Matcher count = COUNT.matcher(failure);
    if (count.matches()) {
      Need need = count.group(1).equals("crashes") ? Need.CRASHES : Need.DISKS;
      needs.merge(need, Double.valueOf(count.group(2)), Math::max);
      return;
    }
    switch (failure) {
      case "zone" -> needs.put(Need.ZONE, 1.0);
      case "power=one" -> needs.merge(Need.POWER, Need.ONE_NODE, Math::max);
      case "power=all" -> needs.put(Need.POWER, Need.ALL_NODES);
      default ->
          throw usage(
              "--survive takes zone, crashes=N, disks=N (N from 0 to 9), power=one or power=all",
              failure);
    }
  }

  private Scenario scenario(double tripMs, boolean losesZone) {
    String name = scenario;
    if (name == null) {
      if (tripMs >= Scenario.DISTANT_MS) {
        return Scenario.DISTANT_SITES;
      }
      return losesZone ? Scenario.THREE_ZONES : Scenario.ONE_SITE;
    }
    Scenario named =
        Stream.of(Scenario.values())
            .filter(one -> one.label().equals(name))
            .findFirst()
            .orElseThrow(
                () -> usage("--scenario must be one-site, three-zones or distant-sites", name));
    if (losesZone && named == Scenario.ONE_SITE) {
      throw new CliException(
          ExitCode.USAGE,
          "one site has no zone to lose; use --scenario three-zones with --survive zone");
    }
    return named;
  }

  /** 0 if the option is absent. */
  private static double millis(String option, @Nullable String text) {
    if (text == null) {
      return 0;
    }
    String expected = option + " must be a time from 1us to 1h with its unit, such as 10ms";
    Duration time;
    try {
      time = SettingType.DURATION.parse(text);
    } catch (IllegalArgumentException e) {
      throw usage(expected, text);
    }
    if (time.compareTo(TIME_MIN) < 0 || time.compareTo(TIME_MAX) > 0) {
      throw usage(expected, text);
    }
    return time.toNanos() / 1e6;
  }

  private static CliException usage(String expected, String given) {
    return new CliException(ExitCode.USAGE, expected + ", not \"" + given + "\"");
  }
}
