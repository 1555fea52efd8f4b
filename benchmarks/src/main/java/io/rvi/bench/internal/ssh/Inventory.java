package io.rvi.bench.internal.ssh;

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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads an Ansible inventory of any format through {@code ansible-inventory}. */
public final class Inventory {
  /** If the inventory has this group, only its hosts are used. */
  private static final String GROUP = "rvi";

  /** A dynamic inventory may ask a cloud's API. */
  private static final long WAIT_S = 120;

  private static final Set<String> OWN = Set.of("rvi_address", "rvi_work", "rvi_java", "rvi_sudo");

  /** Ignoring these would connect in another way than Ansible does. */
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
   * The hosts, in Ansible's order.
   *
   * @param defaults supplies what the inventory does not set
   * @throws IllegalArgumentException with the cause and the remedy
   */
  public static List<HostSpec> read(Path file, HostSpec defaults) {
    if (!Files.isReadable(file)) {
      throw new IllegalArgumentException("cannot read " + file + "; check the path");
    }
    try {
      return parse(list(file), defaults);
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

  private static String list(Path file) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("ansible-inventory", "--list", "--inventory=" + file.toAbsolutePath());
    // By default, a file that cannot be parsed yields a warning and part of its hosts.
    builder.environment().put("ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED", "true");
    builder.environment().put("ANSIBLE_NOCOLOR", "true");
    builder.environment().put("LC_ALL", "C.UTF-8");
    Process process = builder.start();
    try {
      process.getOutputStream().close();
      CompletableFuture<String> output = ProcessOutput.all(process.getInputStream());
      CompletableFuture<String> errors = ProcessOutput.all(process.getErrorStream());
      if (!process.waitFor(WAIT_S, TimeUnit.SECONDS)) {
        throw new IllegalArgumentException(
            "ansible-inventory did not read " + file + " in " + WAIT_S + " s");
      }
      if (process.exitValue() != 0) {
        throw new IllegalArgumentException(
            "ansible-inventory cannot read "
                + file
                + "; it says: "
                + errors.join().strip().replaceAll("\\s+", " "));
      }
      return output.join();
    } finally {
      process.destroyForcibly();
    }
  }

  /** Reads the output of {@code ansible-inventory --list}. */
  static List<HostSpec> parse(String json, HostSpec defaults) {
    JsonNode root;
    try {
      root = JsonMapper.shared().readTree(json);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          "ansible-inventory did not print JSON; run it with --list to see why", e);
    }
    // A group without hosts appears only as a child of another.
    Optional<String> own =
        Stream.concat(
                root.propertyNames().stream(),
                root.valueStream()
                    .flatMap(group -> group.path("children").valueStream())
                    .map(Inventory::text))
            .filter(GROUP::equalsIgnoreCase)
            .findFirst();
    Set<String> names = new LinkedHashSet<>();
    collect(root, own.orElse("all"), names);
    if (names.isEmpty()) {
      throw new IllegalArgumentException(
          "lists no hosts" + (own.isPresent() ? " in group " + GROUP : "") + "; add some");
    }
    List<HostSpec> hosts = new ArrayList<>();
    for (String name : names) {
      try {
        hosts.add(host(name, root.path("_meta").path("hostvars").path(name), defaults));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("host " + name + ": " + e.getMessage(), e);
      }
    }
    return hosts;
  }

  /** Ansible rejects cycles of groups. */
  private static void collect(JsonNode root, String group, Set<String> names) {
    root.path(group).path("hosts").forEach(host -> names.add(text(host)));
    root.path(group).path("children").forEach(child -> collect(root, text(child), names));
  }

  private static HostSpec host(String name, JsonNode variables, HostSpec defaults) {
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
    String user = value(variables, "", "ansible_ssh_user", "ansible_user");
    String sudo = value(variables, Boolean.toString(defaults.sudo()), "rvi_sudo");
    if (!sudo.matches("(?i)true|yes|on|1|false|no|off|0")) {
      throw new IllegalArgumentException("rvi_sudo is \"" + sudo + "\"; write true or false");
    }
    return new HostSpec(
        (user.isEmpty() ? "" : user + "@")
            + value(variables, name, "ansible_ssh_host", "ansible_host"),
        new HostSpec.Login(
            defaults.login().config(),
            value(variables, "", "ansible_ssh_port", "ansible_port"),
            value(variables, "", "ansible_ssh_private_key_file", "ansible_private_key_file")),
        value(variables, "", "rvi_address"),
        value(variables, defaults.work(), "rvi_work"),
        value(variables, defaults.java(), "rvi_java"),
        sudo.matches("(?i)true|yes|on|1"));
  }

  /** The first of some synonyms that is set. */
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

  /** Ansible wraps text that comes from an inventory plug-in. */
  private static String text(JsonNode node) {
    JsonNode plain = node.has("__ansible_unsafe") ? node.get("__ansible_unsafe") : node;
    return plain.isString() ? plain.asString() : plain.toString();
  }
}
