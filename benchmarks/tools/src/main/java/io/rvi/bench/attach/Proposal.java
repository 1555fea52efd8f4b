package io.rvi.bench.attach;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.RatePlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** What a run would do to its clusters, for the user to accept or decline. */
record Proposal(AttachConfig config, List<Site> sites, List<String> leftovers) {
  private static final double BYTES_PER_MB = 1e6;

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (Site site : sites) {
      lines.addAll(lines(site));
    }
    lines.add(duration());
    lines.add("Only a producer's backlog after a stall is sent faster than the peak rate.");
    lines.add("One consumer reads every record back at full speed, and then the topic is deleted.");
    if (!leftovers.isEmpty()) {
      lines.add("Topics of an earlier run are deleted too: " + String.join(", ", leftovers));
    }
    if (sites.stream().anyMatch(this::isFailedRepeatedly)) {
      lines.add(
          "warning: a cluster gets several faults, and rvi sees only the topics that its user may"
              + " describe; make heal wait until all topics have recovered");
    }
    return lines;
  }

  private boolean isFailedRepeatedly(Site site) {
    return sites.stream()
            .filter(other -> other.clusterId().equals(site.clusterId()))
            .mapToInt(other -> config.faultTrials(other.target))
            .sum()
        > 1;
  }

  private List<String> lines(Site site) {
    RatePlan sweep = config.sweep();
    int trials = config.faultTrials(site.target);
    int topics =
        config.watch() != null ? 2 : 1 + config.repetitions() + (sweep == null ? 0 : 1) + trials;
    double peak =
        Math.max(
            config.loadSpec().ratePerSecond(), sweep == null ? 0 : Collections.max(sweep.ladder()));
    int brokers = site.cluster.description().brokers();
    List<String> lines = new ArrayList<>();
    lines.add(
        Leftovers.label(site) + ", with " + Figures.count(brokers, "broker", "brokers") + ":");
    lines.add("  address    " + String.join(",", site.cluster.addresses()));
    if (!Site.words(site.earlier).isEmpty()) {
      lines.add("  health     " + Site.words(site.earlier));
    }
    lines.add("  topics     " + site.topicStem() + "1 to " + topics + ", one at a time");
    lines.add(
        "             each with "
            + Figures.count(Layouts.of(config.loadSpec()).partitions(), "partition", "partitions")
            + (", " + Figures.count(config.replicas(site.target), "replica", "replicas"))
            + (" and retention.ms=" + site.retentionMs()));
    lines.add("  peak rate  " + Digits.plain(peak) + " appends/s, " + megabytes(peak) + "/s");
    lines.add(
        "  bytes      up to " + megabytes(appendsMax(topics, trials)) + " before replication");
    Target.Commands commands = site.target.commands();
    if (commands != null && trials > 0) {
      String times = Figures.count(trials, "time", "times");
      lines.add("  fault      " + UserCommand.shown(commands.fault()) + "  (runs " + times + ")");
      lines.add(
          "  heal       "
              + UserCommand.shown(commands.heal())
              + "  (runs once first, as a test, and after each fault)");
      if (site.earlier.topics().stream().allMatch(name -> name.startsWith(site.target.prefix()))) {
        lines.add(
            "  caution    rvi sees no other topic, so the fault may stop one that lacks a replica;"
                + " grant Describe on all topics");
      }
      Duration timeout = AttachPlan.requestTimeout(site.cluster.producerSettings());
      if (config.control().plus(config.loadSpec().resumeMax()).compareTo(timeout) <= 0) {
        lines.add("  caution    heal may run before request.timeout.ms ends; raise resumeMax");
      }
    } else {
      lines.add("  fault      none");
    }
    return lines;
  }

  private String duration() {
    Duration watch = config.watch();
    if (watch != null) {
      return "The watch takes " + words(watch) + ".";
    }
    RatePlan sweep = config.sweep();
    Duration each =
        latencyTimeMax()
            .plus(
                sweep == null ? Duration.ZERO : sweep.length().multipliedBy(sweep.ladder().size()));
    int faults = sites.stream().mapToInt(site -> config.faultTrials(site.target)).sum();
    // Each fault adds three waits of config.control() to the load: before the fault command, after
    // that command, and after the heal command.
    Duration all = each.multipliedBy(sites.size()).plus(config.control().multipliedBy(3L * faults));
    return "The loads take up to "
        + words(all)
        + (config.repetitions() > 1
            ? ", with "
                + config.repetitions()
                + " repetitions of "
                + words(config.loadSpec().measured())
            : "")
        + (faults > 0 ? ", plus the time of your commands and of the recovery." : ".");
  }

  private static String words(Duration time) {
    return time.toMinutes() < 2
        ? time.toSeconds() + " s"
        : time.plusSeconds(59).toMinutes() + " min";
  }

  private Duration latencyTimeMax() {
    LoadSpec loadSpec = config.loadSpec();
    WarmUpLimits limits = loadSpec.warmUpLimits();
    // Add one second, because a warm-up always completes its last one-second window.
    Duration repetition = loadSpec.warmUp().plus(loadSpec.measured()).plusSeconds(1);
    return loadSpec.measured().isZero()
        ? Duration.ZERO
        : limits
            .max()
            .plus(limits.forFurtherLoad().max().multipliedBy(config.repetitions() - 1L))
            .plus(repetition.multipliedBy(config.repetitions()));
  }

  private double appendsMax(int topics, int trials) {
    LoadSpec loadSpec = config.loadSpec();
    RatePlan sweep = config.sweep();
    Duration time =
        WatchedLoad.lengthMax(config)
            .multipliedBy(config.watch() == null ? trials : 1)
            .plus(latencyTimeMax());
    double inSweep =
        sweep == null
            ? 0
            : sweep.ladder().stream().mapToDouble(rate -> rate * seconds(sweep.length())).sum();
    double firstAndLast =
        topics * (Layouts.of(loadSpec).producers() + 1.0) * Layouts.of(loadSpec).partitions();
    return loadSpec.ratePerSecond() * seconds(time) + inSweep + firstAndLast;
  }

  private static double seconds(Duration time) {
    return time.toMillis() / 1e3;
  }

  private String megabytes(double appends) {
    double megabytes = Math.ceil(10 * appends * config.recordBytes() / BYTES_PER_MB) / 10;
    return String.format(Locale.ROOT, megabytes < 100 ? "%.1f MB" : "%.0f MB", megabytes);
  }
}
