package io.rvi.bench.cli;

import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.model.DelayDistribution;
import io.rvi.bench.model.Survival;
import io.rvi.bench.model.Survival.PowerLoss;
import io.rvi.bench.model.Survival.ZoneLoss;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.predict.Deployment;
import io.rvi.bench.review.Candidates;
import io.rvi.bench.review.Load;
import io.rvi.bench.review.Requirements;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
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

  private static final Pattern DECIMAL_SIZE =
      Pattern.compile("(\\d{1,10}(?:\\.\\d{1,2})?) ?([kKMG])B");

  private static final int RECORD_BYTES_USUAL = 1 << 10;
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
      description =
          "The median time in which your disks fsync overwritten data (default: as measured).")
  private @Nullable String fsync;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "The records that you write per second, or the bytes, such as 200MB/s.")
  private @Nullable String rate;

  @Option(
      names = "--record-bytes",
      paramLabel = "SIZE",
      description = "The mean size of those records, such as 200 or 4KiB (default: 1KiB).")
  private @Nullable String recordBytes;

  @Option(names = "--replicas", hidden = true)
  private @Nullable String replicas;

  Requirements read(Requirements usual) {
    return read(usual, Deployment.UNKNOWN, "");
  }

  /**
   * Builds the requirements from the options, which override the file at {@code path}. If no option
   * describes the network or asks to survive the loss of a zone, the number of zones is taken from
   * {@code usual}.
   */
  Requirements read(Requirements usual, Deployment file, String path) {
    if (replicas != null) {
      throw new CliException(
          ExitCode.USAGE,
          "a review derives the replica count from --survive; to compare counts, list them under"
              + " replicas in a file for -c, or see \"rvi cite FailuresTolerated\"");
    }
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
    List<Double> trips = roundTrips(file);
    boolean hasFarSite = trips.get(1) > 0;
    int implied = scenario == null && trips.get(0) == 0 ? usual.survival().zones() : 1;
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
        fsync == null ? medianMs(file.fsync()) : millis("--fsync", fsync),
        p99 == null
            ? file.value(RunKeys.P99_LIMIT).orElse(Duration.ZERO).toNanos() / 1e6
            : millis("--p99", p99),
        millis("--stall", stall),
        load(file),
        trips.get(1),
        candidates(file, path));
  }

  private Candidates candidates(Deployment file, String path) {
    Set<String> overridden = new HashSet<>();
    BiConsumer<Setting<?>, Boolean> note =
        (key, isGiven) -> {
          if (isGiven) {
            overridden.add(key.key());
          }
        };
    note.accept(CellKeys.ROUND_TRIP, roundTrip != null || isDistant());
    note.accept(FsyncDelay.KEY, fsync != null);
    note.accept(RunKeys.P99_LIMIT, p99 != null);
    note.accept(RunKeys.RATE_PER_SECOND, rate != null);
    note.accept(RunKeys.RECORD_BYTES, recordBytes != null);
    return new Candidates(file, path, overridden);
  }

  private boolean isDistant() {
    return "distant-sites".equals(scenario);
  }

  private static double medianMs(Optional<DelayDistribution> seconds) {
    return seconds.map(delay -> Math.round(delay.quantile(0.5) * 1e6) / 1e3).orElse(0.0);
  }

  /** Returns the near and the far round trip. Each is 0 if it is not given. */
  private List<Double> roundTrips(Deployment file) {
    if (roundTrip == null) {
      return List.of(isDistant() ? Requirements.DISTANT_SITES_MS : medianMs(file.roundTrip()), 0.0);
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

  private Load load(Deployment file) {
    Optional<Integer> size =
        recordBytes == null ? recordBytes(file) : Optional.of(bytes(recordBytes));
    int bytes = size.orElse(RECORD_BYTES_USUAL);
    if (rate != null) {
      return new Load(recordsPerSecond(rate, bytes), bytes);
    }
    Optional<Integer> perSecond = file.value(RunKeys.RATE_PER_SECOND);
    if (perSecond.isEmpty() && recordBytes != null) {
      throw new CliException(
          ExitCode.USAGE, "--record-bytes needs --rate, the number of records per second");
    }
    if (perSecond.isEmpty() && size.isPresent()) {
      throw file.refusal(RunKeys.RECORD_BYTES, "a review also needs the rate; set ratePerSecond");
    }
    return perSecond.map(records -> new Load(records, bytes)).orElse(Load.NONE);
  }

  private static Optional<Integer> recordBytes(Deployment file) {
    Optional<List<Integer>> sizes = file.value(RunKeys.RECORD_BYTES);
    if (sizes.filter(all -> all.size() > 1).isPresent()) {
      throw file.refusal(
          RunKeys.RECORD_BYTES, "a review takes one size; choose it with --record-bytes");
    }
    return sizes.map(all -> all.get(0));
  }

  private static double recordsPerSecond(String text, int recordBytes) {
    double records = 0;
    if (RATE.matcher(text).matches()) {
      records = Double.parseDouble(text);
    } else if (text.endsWith("B/s")) {
      double bytes = size(text.substring(0, text.length() - "/s".length()));
      records = Math.round(100 * bytes / recordBytes) / 100.0;
    }
    if (records <= 0) {
      throw usage(
          "--rate must be a number of records per second, such as 40000 or 0.5, or of bytes, such as 200MB/s",
          text);
    }
    return records;
  }

  private static int bytes(String text) {
    double bytes = size(text.matches("\\d+") ? text + "B" : text);
    if (bytes == 0) {
      throw usage("--record-bytes must be a size such as 200, 1kB or 4KiB", text);
    }
    if (bytes < 1 || bytes > RECORD_BYTES_MAX) {
      throw usage("--record-bytes must be a size from 1B to 1GiB", text);
    }
    return (int) Math.round(bytes);
  }

  /**
   * Reads a size in binary units, or in the decimal ones of a review's costs. Returns 0 if it is
   * neither.
   */
  private static double size(String text) {
    Matcher decimal = DECIMAL_SIZE.matcher(text);
    if (decimal.matches()) {
      int power = 1 + "KMG".indexOf(decimal.group(2).toUpperCase(Locale.ROOT));
      return Double.parseDouble(decimal.group(1)) * Math.pow(1_000, power);
    }
    try {
      return SettingType.LARGE_BYTES.parse(text).doubleValue();
    } catch (IllegalArgumentException notASize) {
      return 0;
    }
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
