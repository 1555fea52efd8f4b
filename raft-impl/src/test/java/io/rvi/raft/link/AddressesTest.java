package io.rvi.raft.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.spi.Endpoint;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests every form of address that a log can hold. */
final class AddressesTest {
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1:9000, 127.0.0.1",
    "app_node_1:9000, app_node_1",
    "::1:9000, ::1",
    "[fe80::1%eth0]:9000, [fe80::1%eth0]",
    "rvi+host:///app_node_1:9000, app_node_1",
    "rvi+host:///dns:9000, dns",
    "rvi+host:///fe80%3A%3A1%25br-0:9000, fe80::1%br-0"
  })
  void shouldReadAStoredAddress(String stored, String host) {
    assertThat(Addresses.parse(stored)).isEqualTo(new Endpoint(host, 9_000));
  }
}
