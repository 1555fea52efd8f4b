package io.rvi.bench.remote;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The SSH connection settings that Ansible takes from {@code ansible.cfg} and {@code ANSIBLE_*}
 * variables.
 */
record AnsibleConfig(Map<String, String> values) {
  static final AnsibleConfig NONE = new AnsibleConfig(Map.of());

  /** Matches a line such as {@code port(/etc/ansible/ansible.cfg) = 2200}. */
  private static final Pattern LINE = Pattern.compile("(?m)^(\\w+)\\(.*?\\) = (.*)$");

  /**
   * Connection settings that rvi ignores. They are not rejected, because nearly every {@code
   * ansible.cfg} has some of them.
   */
  private static final List<String> NOT_APPLIED =
      List.of(
          "ssh_args",
          "ssh_common_args",
          "ssh_extra_args",
          "ssh_executable",
          "host_key_checking",
          "pkcs11_provider");

  /** Reads the output of {@code ansible-config dump --only-changed -t connection ssh}. */
  static AnsibleConfig parse(String dump) {
    return new AnsibleConfig(
        LINE.matcher(dump)
            .results()
            .collect(
                Collectors.toMap(
                    line -> line.group(1), line -> line.group(2).strip(), (first, last) -> last)));
  }

  String user() {
    return values.getOrDefault("remote_user", "");
  }

  String port() {
    return values.getOrDefault("port", "");
  }

  String keyFile() {
    return values.getOrDefault("private_key_file", "");
  }

  /** Returns a note that lists the ignored settings, if there are any. */
  Optional<String> note() {
    List<String> names = NOT_APPLIED.stream().filter(values::containsKey).toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "not applied from ansible.cfg: "
                + String.join(", ", names)
                + "; put such options in the SSH configuration");
  }
}
