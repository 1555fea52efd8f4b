package io.rvi.bench.config;

import io.rvi.bench.lab.Topology;
import io.rvi.bench.remote.HostSpec;
import io.rvi.bench.remote.Inventory;
import io.rvi.bench.remote.Kubectl;
import io.rvi.bench.remote.Pods;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The keys of the topologies {@code hosts} and {@code kubernetes}. */
public final class HostKeys {
  private static final String NONE = "none";
  private static final HostSpec PLAIN =
      new HostSpec("host", new HostSpec.Login("", "", ""), "", "~", "java", false);

  public static final Setting<List<String>> HOSTS =
      new Setting<>(
          "hosts",
          KeyChecks.listOf(SettingType.TEXT),
          NONE,
          "The SSH destinations for topology=hosts. Write each as host, user@host or"
              + " host=data-address.",
          entries -> complaint(() -> entries.forEach(PLAIN::at)));

  public static final Setting<String> INVENTORY =
      UserPaths.file(
          "inventory",
          NONE,
          "An Ansible inventory that lists the hosts, as an alternative to the key hosts.");

  public static final Setting<String> GROUP =
      Setting.of(
          "inventoryGroup",
          SettingType.TEXT,
          NONE,
          "The group of the inventory to use. You need it only if there are several groups and"
              + " none is named rvi.");

  public static final Setting<String> SSH_CONFIG =
      UserPaths.file("sshConfig", NONE, "SSH configuration file to use in place of ~/.ssh/config.");

  public static final Setting<String> WORK =
      remotePath(
          "hostWork",
          PLAIN.work(),
          "The directory on each host in which rvi creates its own directory, rvi-work. Put it on"
              + " the disk that you want to measure.");

  public static final Setting<String> JAVA =
      remotePath(
          "hostJava",
          PLAIN.java(),
          "The java command on each host, which must be version 17 or later. By default, rvi"
              + " tries $JAVA_HOME/bin/java first.");

  public static final Setting<Boolean> SUDO =
      Setting.of(
          "hostSudo",
          SettingType.BOOLEAN,
          "false",
          "Whether link cuts may drop packets with nftables, through sudo on each host.");

  public static final Setting<String> KUBE_CONTEXT =
      Setting.of(
          "kubeContext",
          SettingType.TEXT,
          NONE,
          "The kubectl context for topology=kubernetes. Without it, rvi must run in a pod, and uses"
              + " that pod's service account.");

  public static final Setting<String> KUBE_NAMESPACE =
      Setting.of(
          "kubeNamespace",
          SettingType.TEXT,
          NONE,
          "The namespace of the pods. It is required with kubeContext, and is otherwise that of"
              + " the pod in which rvi runs.");

  public static final Setting<String> KUBE_SELECTOR =
      Setting.of(
          "kubeSelector",
          SettingType.TEXT,
          "app.kubernetes.io/name=rvi-host",
          "The label selector of the pods on which the nodes run.");

  /** All host keys. They describe the user's machines, so none is stored in a bundle. */
  public static final List<Setting<?>> ALL =
      List.of(
          HOSTS,
          INVENTORY,
          GROUP,
          SSH_CONFIG,
          WORK,
          JAVA,
          SUDO,
          KUBE_CONTEXT,
          KUBE_NAMESPACE,
          KUBE_SELECTOR);

  private HostKeys() {}

  /** The keys that a topology reads. */
  public static List<Setting<?>> of(Topology topology) {
    return switch (topology) {
      case HOSTS -> List.of(HOSTS, INVENTORY, GROUP, SSH_CONFIG, WORK, JAVA, SUDO);
      case KUBERNETES -> List.of(KUBE_CONTEXT, KUBE_NAMESPACE, KUBE_SELECTOR, WORK, JAVA);
      case EMBEDDED, SHARED, PROCESSES -> List.of();
    };
  }

  /**
   * Returns the name of the topology that reads a key, or {@code hosts} if both topologies read it.
   */
  public static String topologyOf(Setting<?> key) {
    return of(Topology.HOSTS).contains(key) ? "hosts" : "kubernetes";
  }

  /** The values of a configuration. */
  public interface Values {
    /** The effective value of a key. */
    <T> T value(Setting<T> key);

    /** Returns the prefix of an error message, which names the key and the origin of its value. */
    String at(Setting<?> key);

    /** Expands a leading {@code ~} in a local path. */
    String expand(String path);
  }

  private static Setting<String> remotePath(String key, String standard, String meaning) {
    return new Setting<>(
        key,
        SettingType.TEXT,
        standard,
        meaning,
        path ->
            complaint(
                () -> {
                  var unused = new HostSpec("host", PLAIN.login(), "", path, path, false);
                }));
  }

  private static String complaint(Runnable check) {
    try {
      check.run();
      return "";
    } catch (IllegalArgumentException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /**
   * Returns the hosts of a validated configuration, or an empty list if its topology is not remote.
   */
  public static List<HostSpec> hosts(RunConfig config, String home) {
    return !config.topology().isRemote()
        ? List.of()
        : hosts(
            config.topology(),
            new Values() {
              @Override
              public <T> T value(Setting<T> key) {
                return config.value(key);
              }

              @Override
              public String at(Setting<?> key) {
                return Problems.at(key.key(), config.origin(key));
              }

              @Override
              public String expand(String path) {
                return UserPaths.expand(path, home);
              }
            },
            // The notes were already reported when the configuration was read.
            (key, note) -> {});
  }

  /**
   * Reads the hosts from the host list, the inventory or the Kubernetes pods, or throws a {@link
   * ConfigException}.
   *
   * @param notes receives each key that is honoured only in part, with the reason
   */
  public static List<HostSpec> hosts(
      Topology topology, Values values, BiConsumer<Setting<?>, String> notes) {
    return topology == Topology.KUBERNETES
        ? pods(values, note -> notes.accept(KUBE_SELECTOR, note))
        : sshHosts(values, note -> notes.accept(INVENTORY, note));
  }

  private static List<HostSpec> pods(Values values, Consumer<String> notes) {
    String selector = values.value(KUBE_SELECTOR);
    if (selector.isBlank()) {
      throw new ConfigException(
          values.at(KUBE_SELECTOR) + "would select every pod; name a label, as in app=rvi");
    }
    HostSpec defaults =
        new HostSpec("host", PLAIN.login(), "", values.value(WORK), values.value(JAVA), false);
    try {
      Kubectl kubectl =
          Kubectl.of(
              given(values, KUBE_CONTEXT), given(values, KUBE_NAMESPACE), Kubectl.SERVICE_ACCOUNT);
      return Pods.select(kubectl, selector, notes).stream().map(defaults::at).toList();
    } catch (IllegalArgumentException e) {
      throw new ConfigException(String.valueOf(e.getMessage()));
    }
  }

  private static String given(Values values, Setting<String> key) {
    return values.value(key).equals(NONE) ? "" : values.value(key);
  }

  private static List<HostSpec> sshHosts(Values values, Consumer<String> notes) {
    List<String> listed = values.value(HOSTS);
    String inventory = values.value(INVENTORY);
    if (listed.equals(List.of(NONE)) == inventory.equals(NONE)) {
      throw new ConfigException(
          values.at(HOSTS) + "topology hosts needs either hosts or inventory, as in hosts=a,b,c");
    }
    String group = given(values, GROUP);
    if (!group.isEmpty() && inventory.equals(NONE)) {
      throw new ConfigException(values.at(GROUP) + "applies only to an inventory; unset it");
    }
    String config =
        values.value(SSH_CONFIG).equals(NONE) ? "" : values.expand(values.value(SSH_CONFIG));
    if (!config.isEmpty() && !Files.isRegularFile(Path.of(config))) {
      throw new ConfigException(values.at(SSH_CONFIG) + "no file " + config + "; check the path");
    }
    HostSpec defaults =
        new HostSpec(
            "host",
            new HostSpec.Login(config, "", ""),
            "",
            values.value(WORK),
            values.value(JAVA),
            values.value(SUDO));
    try {
      List<HostSpec> hosts =
          inventory.equals(NONE)
              ? listed.stream().map(defaults::at).toList()
              : Inventory.read(
                  Path.of(values.expand(inventory)), group, defaults, Path.of("."), notes);
      Set<List<String>> seen = new HashSet<>();
      for (HostSpec host : hosts) {
        if (!seen.add(List.of(host.destination(), host.login().port()))) {
          throw new IllegalArgumentException(host.destination() + " is listed twice; list it once");
        }
      }
      return hosts;
    } catch (IllegalArgumentException e) {
      throw new ConfigException(
          values.at(inventory.equals(NONE) ? HOSTS : INVENTORY) + e.getMessage());
    }
  }
}
