package io.rvi.bench.attach;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the user's commands are displayed and run. */
final class UserCommandTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          API_TOKEN=abc ./kill.sh --all         | API_TOKEN=<hidden> ./kill.sh --all
          ./kill.sh --password "a b" 3; reboot  | ./kill.sh --password <hidden> 3; reboot
          kubectl delete secret old             | kubectl delete secret old
          """)
  void shouldHideOnlyTheValueOfASecret(String command, String shown) {
    assertThat(UserCommand.shown(command)).isEqualTo(shown);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldRunInAProcessGroupOfItsOwn(@TempDir Path directory) throws IOException {
    String leadsItsGroup = "[ $(cut -d' ' -f5 /proc/$$/stat) = $$ ] && exit $LEADER_ID";

    assertThat(new UserCommand(leadsItsGroup, directory, 7).finish()).isEqualTo(7);
  }
}
