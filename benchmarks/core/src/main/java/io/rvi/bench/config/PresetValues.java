package io.rvi.bench.config;

import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.config.Origin.Kind;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Adapts a preset to the user's keys, and decides whether its nodes run in this JVM. */
final class PresetValues {
  /**
   * The number of nodes that the preset {@code brief} runs in this JVM: five of each design. The
   * default run ({@link #FIRST_LOOK_NODES}) has only three nodes of ISR without fsync.
   */
  private static final int BRIEF_NODES = 15;

  private static final int FIRST_LOOK_NODES = 13;

  private static final Set<String> FIRST_LOOK_KEYS =
      Set.of("preset", "backend", "replicas", "seed", "output", "work");

  private final ConfigLayers layers;
  private final Set<String> usersKeys;
  private final List<Deviation> lostShortcuts = new ArrayList<>();

  /** The layers must not hold the preset's values yet. */
  PresetValues(ConfigLayers layers, Set<String> usersKeys) {
    this.layers = layers;
    this.usersKeys = usersKeys;
  }

  /** A preset's values, without those that do not suit what the user has asked for. */
  Map<String, String> texts(Preset preset, boolean isRun, Collection<LogBackend> all) {
    Map<String, String> texts = new TreeMap<>(preset.texts());

    if (preset == Preset.QUICK
        && isRun
        && isFirstLook()
        && fitsOneJvm(preset, all, FIRST_LOOK_NODES)) {
      texts.putAll(Preset.firstLook());
    }
    boolean wantsProcesses =
        layers.isUsers(RunKeys.TOPOLOGY) && layers.value(RunKeys.TOPOLOGY).hasLocalProcesses();
    if (preset == Preset.BRIEF
        && !(isRun && !wantsProcesses && fitsOneJvm(preset, all, BRIEF_NODES))) {
      // Use the rate and warm-up limit of the quick preset, because separate processes need more
      // CPU time for each append and take minutes to warm up.
      texts.remove(OneJvm.KEY.key());
      for (Setting<?> key : List.of(RunKeys.RATE_PER_SECOND, RunKeys.WARMUP_MAX)) {
        texts.put(key.key(), Preset.QUICK.texts().getOrDefault(key.key(), key.defaultText()));
      }
    }
    if (preset == Preset.THREE_ZONES && layers.value(RunKeys.TOPOLOGY).isRemote()) {
      // Drop the simulated delay between zones, because remote hosts have real network links.
      texts.remove(CellKeys.ROUND_TRIP.key());
    }
    if (usersKeys.contains("experiment")) {
      // To save time, a preset may turn off the extra slow-follower trials in which all backends
      // keep equally many messages in flight. Ignore that if the user has chosen the experiments.
      texts.remove("slowMatchedWindows");
    }
    return texts;
  }

  /**
   * Whether this many nodes of the selected backends can run in this JVM. If one backend prevents
   * that for the others, this is recorded in {@link #lostShortcuts}.
   */
  private boolean fitsOneJvm(Preset preset, Collection<LogBackend> all, int nodes) {
    if (Runtime.getRuntime().maxMemory() < nodes * JvmSpec.EMBEDDED_NODE_BYTES
        || layers.value(RunKeys.TOPOLOGY).isRemote()
        || FsyncDelay.delays(layers.value(FsyncDelay.KEY))) {
      return false;
    }
    List<String> apart =
        all.stream()
            .filter(one -> layers.value(RunKeys.BACKEND).contains(one.name()))
            .filter(one -> new BackendSupport(one).lacks(Topology.EMBEDDED).isPresent())
            .map(LogBackend::name)
            .toList();
    boolean affectsOthers = !apart.isEmpty() && !apart.containsAll(layers.value(RunKeys.BACKEND));
    if (affectsOthers && !layers.isUsers(OneJvm.KEY) && !layers.isUsers(RunKeys.TOPOLOGY)) {
      String reason =
          String.join(" and ", apart)
              + " cannot run in the client's JVM, so every backend runs in server JVMs and"
              + " crashes are kills; this takes longer, and the times differ from those of a"
              + " preview in one JVM";
      Origin origin = new Origin(Kind.PRESET, preset.label());
      lostShortcuts.add(
          new Deviation(OneJvm.KEY.key(), origin, Deviations.Kind.UNSUPPORTED, reason));
    }
    return apart.isEmpty();
  }

  List<Deviation> lostShortcuts() {
    return lostShortcuts;
  }

  /**
   * Whether the user set only keys that allow the default run to stay in one JVM. Setting any other
   * key selects separate processes, even if it is set to its default value. This ensures that runs
   * that differ only in that key are measured in the same way.
   */
  private boolean isFirstLook() {
    return FIRST_LOOK_KEYS.containsAll(usersKeys);
  }
}
