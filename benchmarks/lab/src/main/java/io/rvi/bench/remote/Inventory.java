package io.rvi.bench.remote;

import io.rvi.bench.os.ToolRun;
import io.rvi.spi.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads an Ansible inventory of any format through {@code ansible-inventory}. */
public final class Inventory {
  /** The group to use unless the user names another. */
  private static final String GROUP = "rvi";

  private static final String ALL = "all";

  private static final Set<String> OWN =
      Set.of("rvi_address", "rvi_work", "rvi_java", "rvi_sudo", "rvi_zone");

  /**
   * Inventory variables that rvi rejects, because it would connect differently from Ansible if it
   * ignored them.
   */
  private static final List<String> UNSUPPORTED =
      List.of(
          "ansible_ssh_args",
          "ansible_ssh_common_args",
          "ansible_ssh_extra_args",
          "ansible_password",
          "ansible_ssh_pass",
          "ansible_ssh_password");

  private Inventory() {}

  /**
   * Returns the hosts, in Ansible's order.
   *
   * @param group the group that the user chose; if empty, the group {@code rvi} is used. Without
   *     such a group, all hosts are used, provided that every non-empty group contains all of them.
   * @param defaults the values for anything that neither the inventory nor Ansible's configuration
   *     sets
   * @param directory where Ansible looks for {@code ansible.cfg}
   * @param notes receives notes about settings that are not applied
   * @throws IllegalArgumentException with the cause and the remedy
   */
  public static List<HostSpec> read(
      Path file, String group, HostSpec defaults, Path directory, Consumer<String> notes) {
    if (!Files.isReadable(file)) {
      throw new IllegalArgumentException("cannot read " + file + "; check the path");
    }
    try (ToolRun list =
        ansible(directory, "ansible-inventory", "--list", "--inventory=" + file.toAbsolutePath())) {
      AnsibleConfig config = config(directory, notes);
      config.note().ifPresent(notes);
      return parse(list.output(file.toString()), group, defaults, config);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot run ansible-inventory ("
              + e.getMessage()
              + "); install ansible-core, or use key hosts",
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalArgumentException("interrupted while reading " + file, e);
    }
  }

  /**
   * Starts an Ansible command in the given directory, where Ansible looks for {@code ansible.cfg}.
   */
  private static ToolRun ansible(Path directory, String... command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(List.of(command)).directory(directory.toFile());
    // Make parse errors fatal. By default, Ansible only warns about a file that it cannot parse,
    // and lists some of the file's hosts.
    builder.environment().put("ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED", "true");
    builder.environment().put("ANSIBLE_NOCOLOR", "true");
    builder.environment().put("ANSIBLE_FORCE_COLOR", "false");
    builder.environment().put("LC_ALL", "C.UTF-8");
    return new ToolRun(builder);
  }

  private static AnsibleConfig config(Path directory, Consumer<String> notes)
      throws InterruptedException {
    try (ToolRun dump =
        ansible(directory, "ansible-config", "dump", "--only-changed", "-t", "connection", "ssh")) {
      return AnsibleConfig.parse(dump.output("its configuration"));
    } catch (IOException | IllegalArgumentException e) {
      // Old versions of Ansible cannot list a plug-in's settings. Continue, because the inventory
      // may contain everything that is needed.
      notes.accept(
          "ansible.cfg is not applied, because \"ansible-config dump -t connection ssh\" fails;"
              + " set the user, port and key in the inventory");
      return AnsibleConfig.NONE;
    }
  }

  /** Reads the output of {@code ansible-inventory --list}. */
  static List<HostSpec> parse(String json, String group, HostSpec defaults, AnsibleConfig config) {
    JsonNode root;
    try {
      root = JsonMapper.shared().readTree(json);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          "ansible-inventory did not print JSON; run it with --list to see why", e);
    }
    String chosen = choose(root, group);
    Set<String> names = members(root, chosen);
    if (names.isEmpty()) {
      throw new IllegalArgumentException(
          "lists no hosts" + (chosen.equals(ALL) ? "" : " in group " + chosen) + "; add some");
    }
    List<HostSpec> hosts = new ArrayList<>();
    for (String name : names) {
      try {
        hosts.add(host(name, root.path("_meta").path("hostvars").path(name), defaults, config));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("host " + name + ": " + e.getMessage(), e);
      }
    }
    return hosts;
  }

  /**
   * Chooses the group of hosts to use. An ambiguous choice is an error, because an inventory may
   * also list bastion and production hosts.
   */
  private static String choose(JsonNode root, String given) {
    // Include child groups, because a group without hosts appears only as a child of another group.
    List<String> groups =
        Stream.concat(
                root.propertyNames().stream().filter(name -> !name.equals("_meta")),
                root.valueStream()
                    .flatMap(group -> group.path("children").valueStream())
                    .map(Inventory::text))
            .distinct()
            .sorted()
            .toList();
    if (groups.contains(given)) {
      return given;
    }
    Optional<String> own = groups.stream().filter(GROUP::equalsIgnoreCase).findFirst();
    if (given.isEmpty() && own.isPresent()) {
      return own.get();
    }
    List<String> filled =
        groups.stream()
            .filter(name -> !name.equals(ALL) && !members(root, name).isEmpty())
            .toList();
    Set<String> everyone = members(root, ALL);
    if (given.isEmpty() && filled.stream().allMatch(name -> members(root, name).equals(everyone))) {
      return ALL;
    }
    throw new IllegalArgumentException(
        (given.isEmpty() ? "has several groups" : "has no group " + given)
            + "; set inventoryGroup to one of "
            + Stream.concat(filled.stream(), Stream.of(ALL))
                .map(name -> name + " (" + members(root, name).size() + ")")
                .collect(Collectors.joining(", ")));
  }

  private static Set<String> members(JsonNode root, String group) {
    Set<String> names = new LinkedHashSet<>();
    collect(root, group, names);
    return names;
  }

  /**
   * Adds the hosts of a group and its descendants to {@code names}. The recursion terminates
   * because Ansible rejects cyclic groups.
   */
  private static void collect(JsonNode root, String group, Set<String> names) {
    root.path(group).path("hosts").forEach(host -> names.add(text(host)));
    root.path(group).path("children").forEach(child -> collect(root, text(child), names));
  }

  private static HostSpec host(
      String name, JsonNode variables, HostSpec defaults, AnsibleConfig config) {
    for (String key : variables.propertyNames()) {
      if (UNSUPPORTED.contains(key)) {
        throw new IllegalArgumentException(
            key + " is not supported; use keys, and put options in the SSH configuration");
      }
      if (key.toLowerCase(Locale.ROOT).startsWith("rvi_") && !OWN.contains(key)) {
        throw new IllegalArgumentException(
            "unknown variable " + key + Settings.suggestion(key, List.copyOf(new TreeSet<>(OWN))));
      }
    }
    String connection = value(variables, "ssh", "ansible_connection");
    if (!connection.matches("(ansible\\.builtin\\.)?(ssh|smart|paramiko(_ssh)?)")) {
      throw new IllegalArgumentException(
          "ansible_connection is "
              + connection
              + ", not ssh; list the hosts to use in a group named "
              + GROUP);
    }
    String user = value(variables, config.user(), "ansible_ssh_user", "ansible_user");
    String sudo = value(variables, Boolean.toString(defaults.sudo()), "rvi_sudo");
    if (!sudo.matches("(?i)true|yes|on|1|false|no|off|0")) {
      throw new IllegalArgumentException("rvi_sudo is \"" + sudo + "\"; write true or false");
    }
    return new HostSpec(
        (user.isEmpty() ? "" : user + "@")
            + value(variables, name, "ansible_ssh_host", "ansible_host"),
        new HostSpec.Login(
            defaults.login().config(),
            value(variables, config.port(), "ansible_ssh_port", "ansible_port"),
            value(
                variables,
                config.keyFile(),
                "ansible_ssh_private_key_file",
                "ansible_private_key_file")),
        value(variables, "", "rvi_address"),
        value(variables, defaults.work(), "rvi_work"),
        value(variables, defaults.java(), "rvi_java"),
        sudo.matches("(?i)true|yes|on|1"),
        value(variables, "", "rvi_zone"),
        null);
  }

  /**
   * Returns the value of the first key that is set, or the fallback if none is. The keys are
   * synonyms.
   */
  private static String value(JsonNode variables, String fallback, String... keys) {
    for (String key : keys) {
      if (variables.hasNonNull(key)) {
        String text = text(variables.get(key));
        if (text.contains("{{") || text.startsWith("{")) {
          throw new IllegalArgumentException(key + " is a template or encrypted; write its value");
        }
        return text;
      }
    }
    return fallback;
  }

  /**
   * Returns a value as text. Ansible wraps text in an object if it comes from an inventory plug-in,
   * and this method unwraps such text.
   */
  private static String text(JsonNode node) {
    JsonNode plain = node.has("__ansible_unsafe") ? node.get("__ansible_unsafe") : node;
    return plain.isString() ? plain.asString() : plain.toString();
  }
}
