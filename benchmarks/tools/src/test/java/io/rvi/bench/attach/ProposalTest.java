package io.rvi.bench.attach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.StartException;
import io.rvi.spi.attach.ExistingCluster;
import io.rvi.spi.attach.ExistingCluster.Health;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the proposal that the user reads before consenting. The cluster's responses are made up.
 */
final class ProposalTest {
  private final Path directory;

  ProposalTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private static ExistingCluster answering(Site.Request<Health> health) {
    InvocationHandler answers =
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "health" -> health.run();
              case "description" -> new ExistingCluster.Description("id", 3, 0, null, 0);
              case "addresses" -> List.of("127.0.0.1:9092");
              case "producerSettings" -> Map.of("request.timeout.ms", "30000");
              case "ignoredSettings" -> List.of();
              case "unknownSettings" -> Set.of();
              default -> null;
            };
    return (ExistingCluster)
        Proxy.newProxyInstance(
            ExistingCluster.class.getClassLoader(),
            new Class<?>[] {ExistingCluster.class},
            answers);
  }

  private String plan(Site.Request<Health> health, @Nullable Duration watch, String... settings)
      throws Exception {
    Files.writeString(directory.resolve("a.properties"), "bootstrap.servers=${env:BROKERS}");
    Path targets =
        Files.writeString(
            directory.resolve("targets.yaml"),
            "targets: {a: {client: a.properties, fault: 'true', heal: 'true'}}");
    TargetsFile file = new TargetsFile(targets, "", note -> {});
    ConfigSources sources = new ConfigSources(null, Map.of(), List.of(settings));
    AttachConfig config = new AttachConfig(file, sources, Lab.backends(), watch);
    List<String> lines = new ArrayList<>();
    try (AttachSession session =
        new AttachSession(config, directory.resolve("state"), lines::add)) {
      lines.addAll(session.propose(client -> answering(health), file.targets()));
    }
    return String.join("\n", lines);
  }

  @Test
  void shouldCautionAgainstUnseenTopicsAndAnEarlyHeal() throws Exception {
    assertThat(plan(() -> new Health(Set.of(), 0, Set.of("orders")), null))
        .contains("127.0.0.1:9092")
        .doesNotContain("caution");
    assertThat(plan(() -> new Health(Set.of(), 0, Set.of("rvi-old")), null, "resumeMax=15s"))
        .contains("grant Describe", "raise resumeMax");
  }

  @Test
  void shouldRefuseOnlyAFaultIfHealthIsBadOrUnknown() throws Exception {
    Site.Request<Health> bad = () -> new Health(Set.of(2), 0, Set.of());
    Site.Request<Health> unknown =
        () -> {
          throw new StartException(StartException.Kind.SERVICE, "timed out", null);
        };

    assertThatThrownBy(() -> plan(bad, null)).hasMessageContaining("broker 2 is down; repair");
    assertThatThrownBy(() -> plan(unknown, null)).hasMessageEndingWith("its health: timed out");
    assertThat(plan(bad, Duration.ofMinutes(1))).contains("broker 2 is down");
    assertThat(plan(unknown, Duration.ofMinutes(1))).contains("note: a did not report its health");
  }
}
