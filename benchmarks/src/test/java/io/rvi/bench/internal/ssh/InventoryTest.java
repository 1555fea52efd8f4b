package io.rvi.bench.internal.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Reads what {@code ansible-inventory --list} prints; {@code .ci/hosts inventory} runs the tool.
 */
final class InventoryTest {
  private static final HostSpec DEFAULTS =
      new HostSpec("x", new HostSpec.Login("config", "", ""), "", "/data", "java", false);

  @Test
  void shouldReadAnsiblesVariablesAndOurOwn() {
    String variables =
        """
        "ansible_host": {"__ansible_unsafe": "db.example"}, "ansible_user": "ops", "ansible_port": 2222,
        "ansible_ssh_private_key_file": "~/my key", "ansible_become": true, "rvi_address": "10.0.0.5",
        "rvi_work": "/mnt/fast disk", "rvi_java": "/opt/jdk/bin/java", "rvi_sudo": "Yes"
        """;

    assertThat(one(variables))
        .containsExactly(
            new HostSpec(
                "ops@db.example",
                new HostSpec.Login("config", "2222", "~/my key"),
                "10.0.0.5",
                "/mnt/fast disk",
                "/opt/jdk/bin/java",
                true));
    assertThat(one("\"ansible_become\": true")).containsExactly(DEFAULTS.at("a"));
  }

  @Test
  void shouldUseEachHostOfNestedGroupsOnceAndPreferGroupRvi() {
    String groups =
        """
        {"all": {"children": ["ungrouped", "web", "NAME"]}, "web": {"hosts": ["w"]},
         "NAME": {"hosts": ["c"], "children": ["east"]}, "east": {"hosts": ["a", "c"]}}
        """;

    assertThat(Inventory.parse(groups, DEFAULTS))
        .extracting(HostSpec::destination)
        .containsExactly("w", "c", "a");
    assertThat(Inventory.parse(groups.replace("NAME", "RVI"), DEFAULTS))
        .extracting(HostSpec::destination)
        .containsExactly("c", "a");
  }

  @Test
  void shouldNotFallBackToOtherHostsWhenGroupRviIsEmpty() {
    String groups =
        "{\"all\": {\"children\": [\"rvi\", \"prod\"]}, \"prod\": {\"hosts\": [\"p\"]}}";

    assertThatIllegalArgumentException()
        .isThrownBy(() -> Inventory.parse(groups, DEFAULTS))
        .withMessageContaining("no hosts in group rvi");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ansible_host | -oProxyCommand=x | not an SSH destination",
        "ansible_user | a b | not an SSH destination",
        "ansible_port | 22 -v | not a port",
        "ansible_ssh_common_args | -J gate | SSH configuration",
        "ansible_connection | docker | not ssh",
        "ansible_host | {{ address }} | template",
        "rvi_adress | 10.0.0.5 | rvi_address",
        "rvi_sudo | maybe | true or false"
      })
  void shouldNameTheHostAndTheRemedy(String key, String value, String advice) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> one("\"" + key + "\": \"" + value + "\""))
        .withMessageStartingWith("host a: ")
        .withMessageContaining(advice);
  }

  private static List<HostSpec> one(String variables) {
    return Inventory.parse(
        "{\"all\": {\"hosts\": [\"a\"]}, \"_meta\": {\"hostvars\": {\"a\": {" + variables + "}}}}",
        DEFAULTS);
  }
}
