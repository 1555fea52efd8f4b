package io.rvi.bench.attach;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.Markers;
import io.rvi.bench.terminal.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants {@link Markers} in every input of {@code attach}, and searches its results for them. */
@Tag("clusters")
@Tag("reference")
final class AttachPrivateValuesTest {
  @Test
  void shouldStoreOnlyTheNameOfATarget(@TempDir Path temp) throws Exception {
    Brokers cluster = new Brokers(Files.createDirectory(temp.resolve("brokers")));
    Attach rvi = new Attach(temp.resolve(Markers.of("home")));
    try {
      cluster.startThree();
      rvi.environment.putAll(Markers.environment(temp));
      rvi.write(
          Markers.of("client file"),
          "# %s\nclient.id=%s\nclient.rack=%s\nbootstrap.servers=%s"
              .formatted(
                  Markers.of("client comment"),
                  Markers.of("client id"),
                  Markers.of("rack"),
                  cluster.plainAddress()));
      rvi.write("load.yaml", "name: " + Markers.of("workload name") + "\nmessageSize: 100");
      rvi.write(
          "targets.yaml",
          """
          # %s
          workload: load.yaml
          rates: none
          targets:
            staging: {client: %s, prefix: %s, fault: echo %s, heal: echo %s}
          """
              .formatted(
                  Markers.of("comment"),
                  Markers.of("client file"),
                  Markers.of("prefix"),
                  Markers.of("fault"),
                  Markers.of("heal")));

      assertThat(rvi.smoke(ExitCode.FINE, "")).contains("staging");

      Path bundle = rvi.bundle().directory();
      Markers.assertNoneIn(bundle.resolve("..").normalize());
      assertThat(Attach.textOf(bundle)).contains("staging").doesNotContain(cluster.plainAddress());
    } finally {
      rvi.finish();
      cluster.stopAll();
    }
  }
}
