package io.rvi.bench.cli;

import io.rvi.bench.config.HostKeys;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.UserPaths;
import io.rvi.bench.doctor.MemoryCheck;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.remote.HostSpec;
import io.rvi.bench.run.HostRoles;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.terminal.Context;
import java.util.ArrayList;
import java.util.List;

/** The hosts that a run uses; there are none unless its topology is remote. */
final class RunHosts {
  private RunHosts() {}

  /** Connects to the hosts on which the run will start a process. */
  static Fleet connect(PlannedRun run, Context context) {
    List<HostSpec> hosts = listed(run.config(), context);
    return Fleet.open(
        hosts.isEmpty() ? hosts : hosts.subList(0, new HostRoles(run, hosts.size()).used()));
  }

  /** Describes what will run on each host, without contacting any host. */
  static List<String> lines(PlannedRun run, Context context) {
    List<HostSpec> hosts = listed(run.config(), context);
    if (hosts.isEmpty()) {
      return List.of();
    }
    HostRoles roles = new HostRoles(run, hosts.size());
    List<String> lines = new ArrayList<>(List.of("Hosts:"));
    for (int i = 0; i < roles.used(); i++) {
      HostSpec host = hosts.get(i);
      String port = host.login().port().isEmpty() ? "" : " port " + host.login().port();
      String zone = host.zone().isEmpty() ? "" : " in zone " + host.zone();
      lines.add(
          "  " + Fleet.name(i) + "  " + host.destination() + port + zone + ": " + roles.of(i));
    }
    if (roles.used() < hosts.size()) {
      lines.add("  not contacted: the other " + (hosts.size() - roles.used()));
    }
    new MemoryCheck(run).neededOfHosts(roles.used()).ifPresent(text -> lines.add("  " + text));
    return lines;
  }

  private static List<HostSpec> listed(RunConfig config, Context context) {
    return HostKeys.hosts(config, UserPaths.home(context.environment()));
  }
}
