package io.rvi.bench.cli;

import io.rvi.api.Flush;
import io.rvi.bench.cli.Checkup.Grade;
import io.rvi.bench.cli.Checkup.Result;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.internal.fleet.Fleet;
import io.rvi.bench.internal.fleet.RemoteHost;
import io.rvi.bench.internal.ssh.HostSpec;
import io.rvi.bench.internal.survey.FleetRecord;
import io.rvi.bench.internal.survey.Survey;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/** Checks each host of topology {@code hosts}. */
record HostChecks(RunConfig config, Fleet fleet) {
  private static final Duration TRIP_TIME = Duration.ofMillis(30);
  private static final int TRIP_BYTES = 64;

  /** The node, and room for the agent and a coordinator. */
  private static final long BESIDE_HEAP_BYTES = 600L << 20;

  List<Result> results() {
    List<Result> results = new ArrayList<>();
    fleet.problems().forEach((host, why) -> results.add(result(host, Grade.UNFIT, why)));
    long diskBytes = new DiskCheck(config).bytesPerHost();
    for (RemoteHost host : fleet.connected()) {
      try {
        results.add(check(host, diskBytes));
      } catch (IOException e) {
        results.add(result(host.spec(), Grade.UNFIT, String.valueOf(e.getMessage())));
      }
    }
    for (List<String> group : FleetRecord.sharedKernels(fleet.connected())) {
      results.add(
          new Result(
              "placement",
              Grade.POOR,
              String.join(", ", group)
                  + " share a kernel; use separate machines for figures to cite"));
    }
    return results;
  }

  private Result check(RemoteHost host, long diskBytes) throws IOException {
    JsonNode found = host.root(Survey.class).describe();
    long memory = found.at("/machine/memoryBytes").asLong(Long.MAX_VALUE);
    long free = found.at("/disk/freeBytes").asLong(0);
    int cores = found.at("/machine/processors").asInt(1);
    List<FleetRecord.Trip> trips =
        FleetRecord.tripsTo(host, fleet.connected(), TRIP_BYTES, TRIP_TIME);
    String text =
        String.format(
            Locale.ROOT,
            "%s at %s, %d CPUs, %d MiB, Java %s, %s with %d MiB free, %.2f ms from the client, cuts by %s",
            host.name(),
            host.place().address(),
            cores,
            memory >> 20,
            found.at("/jvm/version").asString("unknown"),
            found.at("/disk/fileSystem").asString("unknown"),
            free >> 20,
            trips.get(0).medianUs() / 1e3,
            host.cuts());
    boolean flushes = config.grid().flushes().stream().anyMatch(flush -> flush != Flush.NONE);
    double farthestHostUs =
        trips.stream()
            .skip(1)
            .mapToDouble(FleetRecord.Trip::medianUs)
            .max()
            .orElse(Double.MAX_VALUE / 4);
    HostSpec spec = host.spec();
    if (memory < config.heapBytes() + BESIDE_HEAP_BYTES) {
      return result(spec, Grade.UNFIT, text + "; too little memory, so lower nodeHeap");
    }
    if (free < diskBytes) {
      return result(
          spec,
          Grade.UNFIT,
          text + "; " + (diskBytes >> 20) + " MiB are needed, so set hostWork to a larger disk");
    }
    if (flushes && found.at("/disk/inMemory").asBoolean(false)) {
      return result(spec, Grade.POOR, text + "; fsync costs nothing, so set hostWork to a disk");
    }
    if (trips.get(0).medianUs() > 2 * farthestHostUs + 1_000) {
      return result(
          spec,
          Grade.POOR,
          text + "; that distance is part of every latency, so run rvi nearer to the hosts");
    }
    return found.at("/machine/loadAverageAtStart").asDouble(0) > cores / 2.0
        ? result(spec, Grade.POOR, text + "; other work there will distort the results")
        : result(spec, Grade.FINE, text);
  }

  private static Result result(HostSpec host, Grade grade, String text) {
    return new Result("host " + host.destination(), grade, text);
  }
}
