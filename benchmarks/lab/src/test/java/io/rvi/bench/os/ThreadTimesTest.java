package io.rvi.bench.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ThreadTimesTest {
  @TempDir private Path tasks;

  private void thread(String id, String schedstat) throws IOException {
    Files.createDirectories(tasks.resolve(id));
    Files.writeString(tasks.resolve(id).resolve("schedstat"), schedstat);
  }

  private ThreadTimes look() {
    return ThreadTimes.of(tasks).orElseThrow();
  }

  @Test
  void shouldAddUpWhatThreadsSpentSinceAnEarlierLook() throws IOException {
    thread("11", "1000 50 3\n");
    thread("12", "700 20 1\n");
    ThreadTimes before = look();
    thread("11", "1500 80 9\n");
    thread("13", "40 2 1\n");

    assertThat(look().since(before)).isEqualTo(new ThreadTimes.Spent(540, 32));
  }

  @Test
  void shouldLeaveOutThreadsThatEndedBetween() throws IOException {
    thread("11", "1000 50 3\n");
    thread("12", "700 20 1\n");
    ThreadTimes before = look();
    Files.delete(tasks.resolve("12").resolve("schedstat"));

    assertThat(look().since(before)).isEqualTo(new ThreadTimes.Spent(0, 0));
  }

  @Test
  void shouldSayNothingOfAProcessThatIsNotThere() {
    assertThat(ThreadTimes.of(tasks.resolve("gone"))).isEmpty();
    assertThat(ThreadTimes.of(tasks)).isEmpty();
  }
}
