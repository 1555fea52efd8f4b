package io.rvi.bench.cli.jmh;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.lab.Waits;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class NewsWatchTest {
  @Test
  void shouldPassOnEachWholeLineOnceAndUnprompted() throws Exception {
    List<Duration> heard = new CopyOnWriteArrayList<>();
    try (NewsWatch watch = new NewsWatch(heard::add)) {
      Files.writeString(watch.file(), "PT2M\nPT1M1", APPEND);
      Waits.until("the first line", () -> !heard.isEmpty());
      watch.read();
      assertThat(heard).containsExactly(Duration.ofMinutes(2));

      Files.writeString(watch.file(), "0S\n", APPEND);
    }

    assertThat(heard).containsExactly(Duration.ofMinutes(2), Duration.ofSeconds(70));
  }
}
