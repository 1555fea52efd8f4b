package io.rvi.bench.cli;

import io.rvi.bench.model.Survival;
import io.rvi.bench.model.Survival.PowerLoss;
import io.rvi.bench.model.Survival.ZoneLoss;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.review.Load;
import io.rvi.bench.review.Requirements;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The requirements of a design review. */
final class RequirementOptions {
  private static final Pattern COUNT = Pattern.compile("(crashes|disks)=(\\d)");

  /** Matches a rate. Three decimal places are rejected, because 40.000 may mean forty thousand. */
  private static final Pattern RATE = Pattern.compile("\\d{1,10}(\\.\\d{1,2})?");

  private static final int RECORD_BYTES_MAX = 1 << 30;
  private static final int ZONES_MAX = 9;
  private static final Duration TIME_MIN = Duration.ofNanos(1_000);
  private static final Duration TIME_MAX = Duration.ofHours(1);

  @Option(
      names = "--survive",
      paramLabel = "FAILURE",
      split = ",",
      description =
          "Failures to survive, each on its own: crashes=N, disks=N, zone, zone+1 (a zone and a crash"
              + " at once), power=one or power=all (default: one crash or zone, and one disk).")
  private List<String> failures = List.of();

  @Option(
      names = "--zones",
      paramLabel = "N",
      description = "The number of zones or sites (default: 3 if one may be lost, and else 1).")
  private @Nullable Integer zones;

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
          "one-site (--zones 1), three-zones (--zones 3) or distant-sites (--round-trip 20ms).")
  private @Nullable String scenario;

  @Option(
      names = "--round-trip",
      paramLabel = "TIME[,FAR]",
      description =
          "The median round trip between your nodes, and to one site that is farther, such as 3ms,20ms (default: as measured).")
  private @Nullable String roundTrip;

  @Option(
      names = "--fsync",
      paramLabel = "TIME",
      description = "The median fsync time of your disks (default: as measured).")
  private @Nullable String fsync;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description =
          "The records that you write per second, for the traffic and storage that follow.")
  private @Nullable String rate;

  @Option(
      names = "--record-bytes",
      paramLabel = "SIZE",
      description = "The mean size of those records, such as 200 or 4KiB (default: 1KiB).")
  private @Nullable String recordBytes;

  /**
   * Builds the requirements from the options. If no option describes the network or asks to survive
   * the loss of a zone, the number of zones is taken from {@code usual}.
   */
  Requirements read(Requirements usual) {
    Map<String, Integer> counts = new HashMap<>();
    Set<ZoneLoss> zoneLosses = EnumSet.of(ZoneLoss.NONE);
    Set<PowerLoss> powerLosses = EnumSet.of(PowerLoss.NONE);
    for (String failure : failures) {
      switch (failure.strip()) {
        case "zone" -> zoneLosses.add(ZoneLoss.ZONE);
        case "zone+1" -> zoneLosses.add(ZoneLoss.ZONE_AND_CRASH);
        case "power=one" -> powerLosses.add(PowerLoss.ONE);
        case "power=all" -> powerLosses.add(PowerLoss.ALL);
        default -> addCount(failure.strip(), counts);
      }
    }
    ZoneLoss asked = Collections.max(zoneLosses);
    List<Double> trips = roundTrips();
    boolean hasFarSite = trips.get(1) > 0;
    int implied = scenario == null && roundTrip == null ? usual.survival().zones() : 1;
    int sites = zones(asked != ZoneLoss.NONE, hasFarSite ? Layouts.ZONES : implied);
    if (hasFarSite && sites < Layouts.ZONES) {
      throw new CliException(
          ExitCode.USAGE, "two round trips need three or more zones; give one, or --zones 3");
    }
    ZoneLoss zoneLoss = failures.isEmpty() && sites > 1 ? ZoneLoss.ZONE : asked;
    // Surviving the loss of a zone implies surviving the crash of any one machine.
    int crashes = counts.getOrDefault("crashes", zoneLoss == ZoneLoss.NONE ? 1 : 0);
    return new Requirements(
        new Survival(
            crashes,
            counts.getOrDefault("disks", 1),
            sites,
            zoneLoss,
            Collections.max(powerLosses)),
        trips.get(0),
        millis("--fsync", fsync),
        millis("--p99", p99),
        millis("--stall", stall),
        load(),
        trips.get(1));
  }

  /** Returns the near and the far round trip. Each is 0 if it is not given. */
  private List<Double> roundTrips() {
    if (roundTrip == null) {
      return List.of("distant-sites".equals(scenario) ? Requirements.DISTANT_SITES_MS : 0, 0.0);
    }
    // A comma after a digit is a decimal comma, which must not be read as two times.
    List<Double> times =
        Stream.of(roundTrip.split("(?<=\\D), *", 2))
            .map(text -> millis("--round-trip", text))
            .sorted()
            .distinct()
            .toList();
    return times.size() == 2 ? times : List.of(times.get(0), 0.0);
  }

  private Load load() {
    if (rate == null) {
      if (recordBytes != null) {
        throw new CliException(
            ExitCode.USAGE, "--record-bytes needs --rate, the number of records per second");
      }
      return Load.NONE;
    }
    if (!RATE.matcher(rate).matches() || Double.parseDouble(rate) == 0) {
      throw usage("--rate must be a number of records per second, such as 40000 or 0.5", rate);
    }
    return new Load(Double.parseDouble(rate), bytes(recordBytes == null ? "1KiB" : recordBytes));
  }

  private static int bytes(String text) {
    String expected = "--record-bytes must be a size from 1B to 1GiB, such as 200 or 4KiB";
    long bytes;
    try {
      bytes = SettingType.LARGE_BYTES.parse(text.matches("\\d+") ? text + "B" : text);
    } catch (IllegalArgumentException e) {
      throw usage(expected, text);
    }
    if (bytes < 1 || bytes > RECORD_BYTES_MAX) {
      throw usage(expected, text);
    }
    return (int) bytes;
  }

  private static void addCount(String failure, Map<String, Integer> counts) {
    Matcher count = COUNT.matcher(failure);
    if (!count.matches()) {
      throw usage(
          "--survive takes zone, zone+1, crashes=N, disks=N (N from 0 to 9), power=one or power=all"
              + (failure.startsWith("zone")
                  ? " (for two zones, give --zones 5 --survive crashes=2,disks=2)"
                  : ""),
          failure);
    }
    counts.merge(count.group(1), Integer.valueOf(count.group(2)), Math::max);
  }

  private int zones(boolean losesZone, int usual) {
    Optional<Integer> implied = Optional.ofNullable(scenario).flatMap(RequirementOptions::zonesOf);
    int count = zones != null ? zones : implied.orElse(losesZone ? Layouts.ZONES : usual);
    if (count < 1 || count > ZONES_MAX) {
      throw usage("--zones must be from 1 to " + ZONES_MAX, Integer.toString(count));
    }
    if (implied.orElse(count) != count) {
      throw new CliException(
          ExitCode.USAGE,
          "--zones " + count + " contradicts --scenario " + scenario + "; give only one");
    }
    if (losesZone && count == 1) {
      throw new CliException(
          ExitCode.USAGE, "one site has no zone to lose; use --zones 3 with --survive zone");
    }
    return count;
  }

  private static Optional<Integer> zonesOf(String scenario) {
    return switch (scenario) {
      case "one-site" -> Optional.of(1);
      case "three-zones" -> Optional.of(Layouts.ZONES);
      case "distant-sites" -> Optional.empty();
      default -> throw usage("--scenario must be one-site, three-zones or distant-sites", scenario);
    };
  }

  /** Parses an option's value as milliseconds, or returns 0 if the option is absent. */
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
