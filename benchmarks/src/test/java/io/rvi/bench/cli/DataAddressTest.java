package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every address here is a literal that is only parsed. Nothing is looked up, bound or dialled. */
final class DataAddressTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.0",
        "10.255.255.255",
        "172.16.0.0",
        "172.31.255.255",
        "192.168.0.0",
        "192.168.255.255",
        "100.64.0.0",
        "100.127.255.255",
        "169.254.0.1",
        "127.0.0.1"
      })
  void shouldTakeAPrivateAddressUnasked(String address) throws Exception {
    assertThat(choose("", address)).isEqualTo(address);
  }

  /** All but the last are the neighbours of the private ranges. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "9.255.255.255",
        "11.0.0.0",
        "172.15.255.255",
        "172.32.0.0",
        "192.167.255.255",
        "192.169.0.0",
        "100.63.255.255",
        "100.128.0.0",
        "203.0.113.5"
      })
  void shouldTakeAPublicAddressOnlyIfTheUserWroteIt(String address) throws Exception {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> choose("", address))
        .withMessageContainingAll(address + " is public", "hosts=name=", "write " + address);
    assertThat(choose(address, address)).isEqualTo(address);
  }

  @Test
  void shouldTakeOnlyAPrivateAddressOfAName() throws Exception {
    assertThat(choose("db1", "2001:db8::5", "203.0.113.5", "10.0.0.5")).isEqualTo("10.0.0.5");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> choose("db1", "203.0.113.5"))
        .withMessageContaining("203.0.113.5 is public");
  }

  @Test
  void shouldJudgeAnIpv4AddressThatSshdGivesInIpv6Notation() throws Exception {
    assertThat(choose("", "::ffff:10.0.0.5")).isEqualTo("10.0.0.5");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> choose("", "::ffff:203.0.113.5"))
        .withMessageContaining("203.0.113.5 is public");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", "::", "::ffff:0.0.0.0", "2001:db8::5", "fd00::5", "::1"})
  void shouldNeverTakeAWildcardOrAnIpv6Address(String address) {
    for (String written : List.of("", address)) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> choose(written, address))
          .withMessageContainingAll("is not one IPv4 address", "hosts=name=");
    }
  }

  private static String choose(String written, String... literals) throws UnknownHostException {
    List<InetAddress> candidates = new ArrayList<>();
    for (String literal : literals) {
      candidates.add(InetAddress.getByName(literal));
    }
    return DataAddress.choose(written, candidates).getHostAddress();
  }
}
