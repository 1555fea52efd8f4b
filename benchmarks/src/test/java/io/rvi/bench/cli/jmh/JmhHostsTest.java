package io.rvi.bench.cli.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.jmh.ClusterParams;
import io.rvi.bench.remote.HostSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which hosts the launcher and the forks would connect to. No test opens a connection. */
final class JmhHostsTest {
  @ParameterizedTest
  @CsvSource({"AppendLatency, raft, abc", "AppendLatency, isr, abcd", "Failover, isr, abcdef"})
  void shouldKeepOnlyHostsThatGetAProcess(String benchmark, String backend, String hosts)
      throws Exception {
    JmhOptions options =
        new JmhOptions(
            List.of(
                "jmh." + benchmark,
                "-p",
                "topology=hosts",
                "-p",
                "hosts=a,b,c,d,e,f,g",
                "-p",
                "backend=" + backend));
    var unusedWarnings = options.configure(null, Map.of(), true);
    var unused = Preflight.plan(options, new Selection(options), warning -> {});

    assertThat(options.getParameter(ClusterParams.HOSTS_FILE).hasValue()).isFalse();
    String file = options.hostsFiles().iterator().next();
    assertThat(HostSpec.read(Path.of(file)))
        .extracting(HostSpec::destination)
        .containsExactly(hosts.split(""));
  }

  @Test
  void shouldLeaveOutTheReplicaCountsThatLackHosts() throws Exception {
    String line = "AppendLatency -p topology=hosts -p hosts=a,b,c -p replicas=3,5,1";
    JmhOptions options = new JmhOptions(List.of(line.split(" ", -1)));
    var unused = options.configure(null, Map.of(), true);

    PlannedCommand planned = Preflight.plan(options, new Selection(options), warning -> {});

    assertThat(options.getParameter("replicas").get()).containsExactly("3", "1");
    assertThat(planned.tableWarnings())
        .contains("the replica counts above 3 are left out: each replica needs a host");
  }
}
