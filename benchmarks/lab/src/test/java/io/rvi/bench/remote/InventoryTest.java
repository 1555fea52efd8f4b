package io.rvi.bench.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.bench.os.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parses Ansible's output. One test runs Ansible itself. */
final class InventoryTest {
  private static final HostSpec DEFAULTS =
      new HostSpec("x", new HostSpec.Login("config", "", ""), "", "/data", "java", false);

  private static final String SITE =
      """
      {"_meta": {}, "all": {"children": ["ungrouped", "brokers", "empty"]},
       "ungrouped": {"hosts": ["gate"]}, "brokers": {"hosts": ["a", "b"]}}
      """;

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

    assertThat(parse(groups, "all"))
        .extracting(HostSpec::destination)
        .containsExactly("w", "c", "a");
    assertThat(parse(groups.replace("NAME", "RVI"), ""))
        .extracting(HostSpec::destination)
        .containsExactly("c", "a");
  }

  @Test
  void shouldNotFallBackToOtherHostsWhenGroupRviIsEmpty() {
    String groups =
        "{\"all\": {\"children\": [\"rvi\", \"prod\"]}, \"prod\": {\"hosts\": [\"p\"]}}";

    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse(groups, ""))
        .withMessageContaining("no hosts in group rvi");
  }

  @ParameterizedTest
  @CsvSource({"'', has several groups", "broker, has no group broker"})
  void shouldAskForAGroupAndListThem(String given, String problem) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse(SITE, given))
        .withMessage(
            problem + "; set inventoryGroup to one of brokers (2), ungrouped (1), all (3)");
  }

  @Test
  void shouldUseTheChosenGroupOrTheOnlyOne() {
    assertThat(parse(SITE, "brokers")).extracting(HostSpec::destination).containsExactly("a", "b");
    assertThat(parse(SITE.replace("\"gate\"", ""), ""))
        .extracting(HostSpec::destination)
        .containsExactly("a", "b");
  }

  @Test
  void shouldApplyAnsiblesConfigurationBelowTheInventory(@TempDir Path directory)
      throws IOException {
    assumeTrue(Commands.exists("ansible-config"), "ansible-core is not installed");
    Files.writeString(
        directory.resolve("ansible.cfg"),
        """
        [defaults]
        remote_user = bench
        remote_port = 2200
        private_key_file = /keys/bench key
        [ssh_connection]
        ssh_args = -J gate
        """);
    Path file =
        Files.writeString(directory.resolve("hosts.ini"), "[kafka]\na\nb:2222 ansible_user=ann\n");
    List<String> notes = new ArrayList<>();

    assertThat(Inventory.read(file, "", DEFAULTS, directory, notes::add))
        .extracting(HostSpec::destination, HostSpec::login)
        .containsExactly(
            tuple("bench@a", new HostSpec.Login("config", "2200", "/keys/bench key")),
            tuple("ann@b", new HostSpec.Login("config", "2222", "/keys/bench key")));
    assertThat(notes)
        .singleElement()
        .asString()
        .startsWith("not applied from ansible.cfg: ssh_args;");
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

  @Test
  void shouldNotQuoteThePasswordOfAMalformedInventory(@TempDir Path directory) throws IOException {
    assumeTrue(Commands.exists("ansible-inventory"), "ansible-core is not installed");
    Path file = Files.writeString(directory.resolve("hosts.ini"), "a ansible_password=\"hunter2\n");

    assertThatThrownBy(() -> Inventory.read(file, "", DEFAULTS, directory, note -> {}))
        .hasMessageContaining("cannot read")
        .hasMessageNotContaining("hunter2");
  }

  private static List<HostSpec> one(String variables) {
    return parse(
        "{\"all\": {\"hosts\": [\"a\"]}, \"_meta\": {\"hostvars\": {\"a\": {" + variables + "}}}}",
        "");
  }

  private static List<HostSpec> parse(String json, String group) {
    return Inventory.parse(json, group, DEFAULTS, AnsibleConfig.NONE);
  }
}
