package io.rvi.bench.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parses samples of {@code /proc/cpuinfo}, whose lines are separated by semicolons here. */
final class CpuModelTest {
  @Test
  void shouldTakeTheNameFromACommandUnlessItFails() {
    assertThat(CpuModel.printedBy("echo", "Apple M3 Pro")).isEqualTo("Apple M3 Pro");
    assertThat(CpuModel.printedBy("false")).isEqualTo("unknown");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cpu family\t: 6;model\t\t: 85;model name\t: Xeon: Gold;cpu MHz\t\t: 2500 | Xeon: Gold",
        "CPU implementer\t: 0x41;CPU part\t: 0xd0c;;CPU implementer\t: 0x41;CPU part\t: 0xd0c | ARM implementer 0x41 part 0xd0c",
        "CPU implementer\t: 0x41;CPU part\t: 0xd05;CPU implementer\t: 0x41;CPU part\t: 0xd0b | ARM implementer 0x41 part 0xd05, implementer 0x41 part 0xd0b",
        "processor\t: 0;cpu\t\t: POWER9 | POWER9",
        "processor\t: 0 | unknown"
      })
  void shouldNameTheModel(String lines, String model) {
    assertThat(CpuModel.of(List.of(lines.split(";", -1)))).isEqualTo(model);
  }
}
