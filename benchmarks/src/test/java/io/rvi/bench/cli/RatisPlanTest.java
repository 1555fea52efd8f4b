package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.ParitySheet;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.spi.Endpoint;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Settings;
import io.rvi.spi.server.Program;
import io.rvi.spi.server.ServerBackend;
import io.rvi.spi.server.ServerId;
import io.rvi.spi.server.ServerSite;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests plans that compare the modified Ratis with the unmodified one. */
final class RatisPlanTest {
  private final Shell shell = new Shell();

  private static RunConfig config(String... properties) {
    return new RunConfigReader(Lab.backends())
        .read(new ConfigSources(null, Map.of(), List.of(properties)));
  }

  @Test
  void shouldPairBothWithFsyncAndSayWhatRatisSkips() {
    assertThat(shell.run(ExitCode.FINE, "plan", "-Pbackend=raft,ratis", "-Pflush=group,none"))
        .contains("raft-n3-group", "ratis-n3-group")
        .doesNotContain("ratis-n3-none");
    assertThat(shell.errors())
        .contains("ratis skips flush=none", "fsync after every write", "ratis skips disk losses");
  }

  @Test
  void shouldHoldTheClientsAndTheTimeoutsEqual() {
    ParitySheet sheet =
        ParitySheet.of(config("backend=raft,ratis", "flush=group", "inFlight=3"), Lab.backends());

    assertThat(sheet.differences()).isEmpty();
    assertThat(sheet.rows().stream().filter(ParitySheet.Row::isEqual).map(ParitySheet.Row::key))
        .contains(
            "flush", "inFlight", "batchBytes", "failureDetection", "replicationWindow", "ackPoint");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 9})
  void shouldDeriveTheSameElectionTimeouts(int nodes) throws Exception {
    Map<String, String> given = Map.of("failureDetection", "12345ms");
    LogBackend raft = Lab.backend("raft");
    Map<String, String> modified =
        raft.derivedSettings(Settings.resolve(raft.settings(), given), nodes);
    ServerBackend ratis = (ServerBackend) Lab.backend("ratis");

    Program server =
        ratis.launch(new Site(nodes, Settings.resolve(ratis.settings(), given))).server();

    for (String key : List.of("raft.server.rpc.timeout.min", "raft.server.rpc.timeout.max")) {
      assertThat(((Program.Jvm) server).arguments()).containsSequence(key, modified.get(key));
    }
  }

  @Test
  void shouldKeepTheKeysOfTheTwoBackendsApart() {
    String key = "raft.server.log.read.lock.enabled";
    RunConfig config =
        config(
            "backend=raft,ratis",
            "flush=group",
            "raft." + key + "=true",
            "ratis." + key + "=false");

    assertThat(config.settingsOf("raft").given()).containsEntry(key, "true");
    assertThat(config.settingsOf("ratis").given()).containsEntry(key, "false");
  }

  @Test
  void shouldStayOutOfTheReferencePreset() {
    assertThat(config("preset=reference").grid().backends())
        .contains("raft")
        .doesNotContain("ratis");
  }

  /** The first node of a cluster that is never started. */
  private record Site(int nodes, Settings settings) implements ServerSite {
    @Override
    public String cluster() {
      return "unused";
    }

    @Override
    public ServerId self() {
      return new ServerId(ServerId.Role.NODE, 1);
    }

    @Override
    public List<ServerId> servers(ServerId.Role role) {
      return IntStream.rangeClosed(1, nodes).mapToObj(i -> new ServerId(role, i)).toList();
    }

    @Override
    public Path dataDir() {
      return Path.of("data");
    }

    @Override
    public Path configFile(String name) {
      return Path.of(name);
    }

    @Override
    public Endpoint listen(ServerId server, String port) {
      return new Endpoint("127.0.0.1", 7000 + server.number());
    }

    @Override
    public Endpoint route(ServerId dialer, ServerId target, String port) {
      return listen(target, port);
    }

    @Override
    public Endpoint clientRoute() {
      return listen(self(), ServerBackend.CLIENT_PORT);
    }
  }
}
