package io.rvi.bench.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which parts of a text count as a path, and what remains of them. */
final class LocalPathsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          delete /tmp/run-4/c9/n1/data.                  | delete $/data.
          {"detail":"full\\n/home/ann/rvi/0.log\\nagain"} | {"detail":"full\\n$/0.log\\nagain"}
          -cp /Users/ann/a.jar:/opt/lib/b.jar            | -cp $/a.jar:$/b.jar
          -Dhome=/home/ann (in /srv/home/ann/)           | -Dhome=$ (in $)
          file:///mnt/ann/x.hlog, file:/dev/shm/ann/y    | file://$/x.hlog, file:$/y
          """)
  void shouldLeaveAtMostTheFileNameOfAPath(String text, String expected) {
    String shared = LocalPaths.redact(text);

    assertThat(shared.replaceAll("LOCAL-\\p{XDigit}{6}", "")).isEqualTo(expected);
    assertThat(LocalPaths.redact(shared)).isEqualTo(shared);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "100 appends/s to /127.0.0.1:9092",
        "https://example.org/home/page and host:2181/data/chroot",
        "/brokers/ids/1 in ZooKeeper, /proc/stat and /dev/null",
        "$WORK/data/log, ~/data/log, ../tmp/x and raw/tmp/x"
      })
  void shouldKeepWhatNamesNoLocalFile(String text) {
    assertThat(LocalPaths.redact(text)).isEqualTo(text);
  }

  @Test
  void shouldKeepTwoDisksApart() {
    assertThat(LocalPaths.redact("/mnt/ssd/rvi")).isNotEqualTo(LocalPaths.redact("/mnt/hdd/rvi"));
  }

  @Test
  void shouldFollowAPathThroughADirectoryWithSpaces(@TempDir Path temp) throws IOException {
    Path home = Files.createDirectory(temp.resolve("Ann Lee (work)"));

    assertThat(LocalPaths.redact("cannot write " + home + "/logs/0.log: disk full"))
        .matches("cannot write \\$LOCAL-\\w+/0.log: disk full");
  }
}
