package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which commands the replay runs, without running any. */
final class ReplayTest {
  @Test
  void shouldNotReplayACommandThatConnectsOrChangesABundle() {
    assertThat(List.of("run", "jmh", "attach", "doctor", "sensitivity", "node", "index"))
        .noneMatch(name -> Replay.isReplayable(List.of(name)));
    assertThat(Replay.isReplayable(List.of("report", "latest", "--renew"))).isFalse();
    assertThat(Replay.isReplayable(List.of("report", "latest"))).isTrue();
  }

  @Test
  void shouldRequireWhatAnyReleaseAccepted(@TempDir Path temp) throws IOException {
    List<String> dropped = List.of("plan", "-P", "linkDelay=lognormal(10ms, 0.6)");
    List<String> never = List.of("show", "absent");
    Path first = Files.createDirectory(temp.resolve("first")).resolve("commands.txt");
    Path second = Files.createDirectory(temp.resolve("second")).resolve("commands.txt");
    Files.write(first, List.of(Replay.line(0, dropped), Replay.line(2, never)));
    Files.write(second, List.of(Replay.line(3, dropped)));

    assertThat(Replay.accepted(List.of(first, second))).containsExactly(entry(dropped, "first"));
  }
}
