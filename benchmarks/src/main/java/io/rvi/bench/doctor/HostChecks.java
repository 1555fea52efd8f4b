package io.rvi.bench.doctor;

import io.rvi.api.Flush;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.doctor.PreflightChecks.Grade;
import io.rvi.bench.doctor.PreflightChecks.Result;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.remote.HostSpec;
import io.rvi.bench.remote.Pod;
import io.rvi.bench.remote.RemoteHost;
import io.rvi.bench.run.FleetRecord;
import io.rvi.bench.run.HostLimits;
import io.rvi.bench.run.Survey;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Checks each host of a remote topology. */
record HostChecks(RunConfig config, Fleet fleet, MemoryCheck memory) {
  private static final Duration TRIP_TIME = Duration.ofMillis(30);
  private static final int TRIP_BYTES = 64;

  List<Result> results() {
    List<Result> results = new ArrayList<>();
    fleet.problems().forEach((host, why) -> results.add(result(host, Grade.UNFIT, why)));
    long diskBytes = new DiskCheck(memory.run()).bytesPerHost();
    List<JsonNode> environments = new ArrayList<>();
    for (RemoteHost host : fleet.connected()) {
      try {
        JsonNode found = host.root(Survey.class).describe();
        environments.add(found);
        results.add(check(host, found, diskBytes));
      } catch (IOException e) {
        results.add(result(host.spec(), Grade.UNFIT, String.valueOf(e.getMessage())));
      }
    }
    mixedJava(environments).ifPresent(results::add);
    for (List<String> group : FleetRecord.sharedKernels(fleet.connected())) {
      results.add(
          new Result(
              "placement",
              Grade.POOR,
              String.join(", ", group)
                  + " share a kernel; use separate machines for figures to cite"));
    }
    List<String> zones = fleet.connected().stream().map(host -> host.spec().zone()).toList();
    if (HostLimits.spansZones(config)) {
      zones(zones).ifPresent(text -> results.add(new Result("zones", Grade.POOR, text)));
    }
    return results;
  }

  /**
   * Returns the reason why hosts in these zones cannot represent a three-zone deployment, or empty
   * if they can.
   */
  static Optional<String> zones(List<String> zones) {
    if (FleetRecord.sharesZone(zones)) {
      return Optional.of(
          "some hosts share a zone, which degrades the run; list hosts from three zones in turn");
    }
    return Optional.of(
            "the zone of some hosts is unknown, and citations will say so; set rvi_zone in an"
                + " inventory, or label the nodes with topology.kubernetes.io/zone")
        .filter(text -> zones.contains(""));
  }

  static Optional<Result> mixedJava(List<JsonNode> environments) {
    List<String> releases =
        RecordedEnvironment.javaReleases(
            environments.stream().map(RecordedEnvironment::new).toList());
    String text =
        "hosts mix Java "
            + String.join(" and ", releases)
            + ", so a figure depends on which one leads; install one release on all";
    return releases.size() > 1
        ? Optional.of(new Result("java", Grade.POOR, text))
        : Optional.empty();
  }

  private Result check(RemoteHost host, JsonNode found, long diskBytes) throws IOException {
    long memoryBytes = found.at("/machine/memoryBytes").asLong(Long.MAX_VALUE);
    long free = found.at("/disk/freeBytes").asLong(0);
    int cores = found.at("/machine/processors").asInt(1);
    List<FleetRecord.Trip> trips =
        FleetRecord.tripsTo(host, fleet.connected(), TRIP_BYTES, TRIP_TIME);
    String text =
        String.format(
            Locale.ROOT,
            "%s at %s, %d CPUs, %d MiB, Java %s, %s on %s with %d MiB free, %.2f ms from the client, cuts by %s",
            host.name(),
            host.place().address(),
            cores,
            memoryBytes >> 20,
            found.at("/jvm/version").asString("unknown"),
            host.workRoot(),
            found.at("/disk/fileSystem").asString("unknown"),
            free >> 20,
            trips.get(0).medianUs() / 1e3,
            host.cuts());
    double farthestHostUs =
        trips.stream()
            .skip(1)
            .mapToDouble(FleetRecord.Trip::medianUs)
            .max()
            .orElse(Double.MAX_VALUE / 4);
    List<String> unfit = new ArrayList<>(memory.lackOfHost(memoryBytes).stream().toList());
    if (free < diskBytes) {
      unfit.add((diskBytes >> 20) + " MiB are needed, so set hostWork to a larger disk");
    }
    List<String> poor = flaws(found, config.grid().flushes(), host.spec().pod());
    if (trips.get(0).medianUs() > 2 * farthestHostUs + 1_000) {
      poor.add("that distance is part of every latency, so run rvi nearer to the hosts");
    }
    Grade grade = !unfit.isEmpty() ? Grade.UNFIT : poor.isEmpty() ? Grade.FINE : Grade.POOR;
    return result(
        host.spec(),
        grade,
        Stream.of(List.of(text), unfit, poor)
            .flatMap(List::stream)
            .collect(Collectors.joining("; ")));
  }

  /** Returns the properties of a host's environment that would distort the figures. */
  static List<String> flaws(JsonNode found, List<Flush> flushes, @Nullable Pod pod) {
    List<String> flaws = new ArrayList<>();
    if (flushes.stream().anyMatch(flush -> flush != Flush.NONE)
        && found.at("/disk/inMemory").asBoolean(false)) {
      flaws.add("fsync costs nothing, so set hostWork to a disk");
    }
    if (found.at("/machine/loadAverageAtStart").asDouble(0)
        > found.at("/machine/processors").asInt(1) / 2.0) {
      flaws.add("other work there will distort the results");
    }
    if (pod != null && !pod.cpuLimit().isEmpty()) {
      flaws.add(
          "its CPU limit of "
              + pod.cpuLimit()
              + " stalls processes that exceed it, so remove resources.limits.cpu and keep the request");
    } else if (found.path("machine").has("cpuQuota")) {
      flaws.add(PreflightChecks.throttled(found.at("/machine/cpuQuota").asDouble()));
    }
    if (found.at("/network/ephemeralPorts").asBoolean(false)) {
      flaws.add(StartChecks.EPHEMERAL);
    }
    if (!found.at("/network/epoll").asBoolean(true)) {
      flaws.add(StartChecks.NO_EPOLL);
    }
    return flaws;
  }

  private static Result result(HostSpec host, Grade grade, String text) {
    return new Result("host " + host.destination(), grade, text);
  }
}
