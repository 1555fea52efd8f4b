package io.rvi.bench.cli.jmh;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.jmh.ForkNews;
import io.rvi.bench.lab.Waits;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class NewsWatchTest {
  @Test
  void shouldPassOnEachWholeLineOnceAndUnprompted() throws Exception {
    ForkNews overload = new ForkNews.Announcement("too slow:\n900 \"µs\"");
    ForkNews left = new ForkNews.TimeLeft(Duration.ofSeconds(70));
    List<ForkNews> heard = new CopyOnWriteArrayList<>();

    try (NewsWatch watch = new NewsWatch(heard::add)) {
      Files.writeString(watch.file(), overload.line() + "\n" + left.line().substring(0, 4), APPEND);
      Waits.until("the announcement", () -> !heard.isEmpty());
      watch.read();
      assertThat(heard).containsExactly(overload);

      Files.writeString(watch.file(), left.line().substring(4) + "\n", APPEND);
    }

    assertThat(heard).containsExactly(overload, left);
  }
}
