package io.rvi.bench.config;

import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.config.GivenValues.Sourced;
import io.rvi.bench.config.Origin.Kind;
import io.rvi.bench.config.SharedKeys.Offer;
import io.rvi.bench.config.SharedKeys.Reach;
import io.rvi.bench.lab.BackendPath;
import io.rvi.bench.os.Secrets;
import io.rvi.bench.os.Shareable;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.bench.plan.Cell;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import io.rvi.spi.server.ServerBackend;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges the configuration sources. For each key, it keeps the value with the highest precedence
 * and the origin of that value.
 */
public final class ConfigLayers implements HostKeys.Values {
  /**
   * The settings that a run sets once for all backends. They exclude {@code flush}, because a run
   * can compare several flush classes.
   */
  public static final List<Setting<?>> COMMON = withoutFlush(CommonSettings.all());

  static final String KEY_ADVICE = "\"rvi config\" lists the keys";
  private static final Pattern RECORDED_AT_HOME = Pattern.compile("recorded\\s*\\(\\s*~/");
  private static final Origin DEFAULT = new Origin(Kind.DEFAULT, "");

  private final KeyNames names;
  private final Set<String> backends = new TreeSet<>();
  private final Map<String, Sourced> given = new LinkedHashMap<>();
  private final List<Deviation> deviations = new ArrayList<>();
  private final List<Setting<?>> shared = new ArrayList<>();
  private final List<LogBackend> available;
  private final String home;
  private final List<Deviation> lostShortcuts;

  /**
   * What a command adds to the sources.
   *
   * @param keys the keys of a run, including those of the experiments
   * @param listRemedy the advice for a key that was given several values and takes one
   * @param recordsEveryAppend whether the command keeps data for each append, so that a workload
   *     file must be shortened
   * @param weakest inputs from a separate file, which every source overrides
   * @param overridden the keys that JMH options override, each mapped to its option. A workload
   *     file must not set these keys
   * @param chosen the backends that a JMH option selects; empty if the sources select them
   */
  public record Command(
      List<Setting<?>> keys,
      GivenValues.ListRemedy listRemedy,
      Predicate<ConfigLayers> recordsEveryAppend,
      List<Input> weakest,
      Map<Setting<?>, String> overridden,
      Collection<String> chosen) {}

  /**
   * Merges the sources. Unknown keys and invalid values are reported to {@code problems} and left
   * out.
   */
  public ConfigLayers(
      Collection<LogBackend> builtIn,
      Command command,
      ConfigSources sources,
      @Nullable ConfigFile file,
      Problems problems) {
    names = new KeyNames().add("", command.keys()).add("", COMMON);
    home = UserPaths.home(sources.environment());
    List<Input> inputs = new ArrayList<>(command.weakest());
    inputs.addAll(inputs(sources, file, problems));
    inputs.replaceAll(input -> CellKeys.asRoundTrip(input, problems));
    if (file != null && inputs.stream().anyMatch(WorkloadFile::isField)) {
      throw new ConfigException(
          "file "
              + file.path()
              + ": is an OpenMessaging Benchmark workload; name it with the key workload, not with -c");
    }
    given.putAll(BackendLoader.load(inputs, home, problems));
    available = List.copyOf(BackendPath.addTo(builtIn));
    Collection<String> selected =
        command.chosen().isEmpty() ? BackendLoader.selected(inputs) : command.chosen();
    addKeys(available, selected);
    SharedKeys sharedKeys = new SharedKeys(available, selected);
    accepted(sharedKeys.declared()).forEach(this::addSharedKey);
    inputs.replaceAll(input -> ofProduct(sharedKeys, input));
    // Ignore a backend's block if all of its keys are commented out.
    inputs.removeIf(
        input ->
            backends.contains(SettingType.NAME.parse(input.key()))
                && input.value() instanceof YamlNode.Empty);
    deviations.addAll(Variables.removeUnknown(inputs, names));
    refuseKeysOfUnselected(sharedKeys, inputs, problems);
    GivenValues values = new GivenValues(names, inputs, problems, KEY_ADVICE, command.listRemedy());
    given.putAll(values.values());
    given.replaceAll((key, value) -> new Sourced(withHome(key, value.text()), value.origin()));
    deviations.addAll(values.overridden());
    given.keySet().forEach(this::register);
    Preset preset = value(RunKeys.PRESET);
    PresetValues suited = new PresetValues(this, Set.copyOf(given.keySet()));
    Map<String, String> presets = suited.texts(preset, command.overridden().isEmpty(), available);
    lostShortcuts = suited.lostShortcuts();

    Origin origin = new Origin(Kind.PRESET, preset.label());
    presets.forEach((key, text) -> given.putIfAbsent(key, new Sourced(text, origin)));
    deviations.addAll(new WorkloadLoader(this, given::putAll).load(command, problems));
    if (isUsers(RunKeys.WARMUP) && !isUsers(RunKeys.WARMUP_MAX)) {
      // The user's warm-up length wins over the preset's automatic warm-up.
      given.remove(RunKeys.WARMUP_MAX.key());
    }
  }

  /**
   * Replaces each {@linkplain SharedKeys shared key} with the keys of the backends that will run. A
   * key that was set for one backend wins over the shared key, unless it comes from a source with
   * lower precedence.
   */
  public void share(Collection<String> selected, Problems problems) {
    // Remove them all first, because a key such as zookeeper.tick looks like a backend's own.
    Map<Setting<?>, Sourced> plain = new LinkedHashMap<>();
    for (Setting<?> setting : shared) {
      Optional.ofNullable(given.remove(setting.key())).ifPresent(one -> plain.put(setting, one));
    }
    List<LogBackend> compared =
        available.stream().filter(backend -> selected.contains(backend.name())).toList();
    compared.forEach(this::convertUnits);
    List<Offer> offers = new ArrayList<>();
    plain.forEach(
        (setting, value) ->
            offers.add(new Offer(setting.key(), value.text(), settled(setting, value, selected))));
    Map<String, Reach> reaches =
        new SharedKeys(available, selected).reach(offers, value(RunKeys.FLUSH), this::textsOf);
    plain.forEach(
        (setting, value) ->
            share(
                setting,
                value,
                Objects.requireNonNull(reaches.get(setting.key())),
                settled(setting, value, selected),
                problems));
    compared.forEach(this::noteSuperseded);
  }

  /** Returns the backends whose own value of a setting wins over the shared one. */
  private List<String> settled(Setting<?> setting, Sourced value, Collection<String> selected) {
    return selected.stream()
        .filter(
            backend ->
                spellings(backend, setting).stream()
                    .anyMatch(own -> origin(own).kind().compareTo(value.origin().kind()) >= 0))
        .toList();
  }

  private void share(
      Setting<?> setting, Sourced value, Reach reach, List<String> settled, Problems problems) {
    reach
        .texts()
        .forEach(
            (backend, text) ->
                assign(backend, setting, new Sourced(text, value.origin()), problems));
    if (settled.isEmpty() && reach.texts().isEmpty() && reach.warning().isEmpty()) {
      deviations.add(
          Deviation.unused(setting.key(), value.origin(), "no selected backend has this setting"));
    }
    reach
        .warning()
        .map(why -> new Deviation(setting.key(), value.origin(), Deviations.Kind.UNEQUAL, why))
        .ifPresent(deviations::add);
  }

  /**
   * Returns the keys with which a setting was given to one backend. A backend that passes its keys
   * through may have it under another name, such as {@code kafka.log.retention.hours}.
   */
  private List<String> spellings(String backend, Setting<?> setting) {
    KeyNames only = new KeyNames().add("", List.of(setting));
    return keysOf(backend).stream()
        .filter(own -> only.find(own.substring(backend.length() + 1)).isPresent())
        .toList();
  }

  private void assign(String backend, Setting<?> setting, Sourced value, Problems problems) {
    String key = backend + "." + setting.key();
    String text;
    try {
      text = withHome(key, names.find(key).orElseThrow().normalize(value.text()));
    } catch (SettingException e) {
      problems.add(key, value.origin(), e.complaint());
      return;
    }
    for (String weaker : spellings(backend, setting)) {
      Sourced own = Objects.requireNonNull(given.remove(weaker));
      if (own.origin().isUsers() && !own.text().equals(text)) {
        String reason = "overridden by " + value.origin().withoutDirectory();
        deviations.add(new Deviation(weaker, own.origin(), Deviations.Kind.OVERRIDDEN, reason));
      }
    }
    given.put(key, new Sourced(text, value.origin()));
    register(key);
  }

  private void convertUnits(LogBackend backend) {
    for (String key : keysOf(backend.name())) {
      String own = key.substring(backend.name().length() + 1);
      given.computeIfPresent(
          key,
          (same, value) ->
              new Sourced(SharedKeys.withUnits(backend, own, value.text()), value.origin()));
    }
  }

  /**
   * Expands {@code ~} in the paths of backend settings and in the paths of recorded delays, because
   * the code that reads them does not know the home directory. The run's other paths are expanded
   * where they are used.
   */
  private String withHome(String key, String text) {
    if (backends.contains(key.split("\\.", 2)[0]) && text.startsWith("~/")) {
      return expand(text);
    }
    return RECORDED_AT_HOME
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement("recorded(" + expand("~/")));
  }

  private void noteSuperseded(LogBackend backend) {
    for (Map.Entry<String, String> keys : new TreeMap<>(backend.supersededKeys()).entrySet()) {
      String key = backend.name() + "." + keys.getKey();
      Sourced own = given.get(key);
      Setting<?> decider = names.all().get(keys.getValue());
      if (own != null && decider != null) {
        String inEffect = sourced(decider.key(), decider).text();
        if (!own.text().equals(inEffect)) {
          String because = decider.key() + " decides, and is " + inEffect;
          deviations.add(Deviation.unused(key, own.origin(), because));
        }
      }
    }
  }

  /**
   * Returns a deviation if one backend cannot run in this JVM, which forces the default run or the
   * preset {@code brief} to start all backends as separate processes. Otherwise the list is empty.
   */
  public List<Deviation> lostShortcuts() {
    return lostShortcuts;
  }

  /** Changes the topology if a selected backend can only run embedded. */
  public void embedIfNeeded(Collection<LogBackend> selected, boolean hasFaults) {
    // The preset brief starts no process, unless the user adds trials to it.
    if (value(RunKeys.PRESET) == Preset.BRIEF
        && value(OneJvm.KEY)
        && !hasFaults
        && Stream.of("experiment", "lossRecords").noneMatch(one -> origin(one).isUsers())) {
      return;
    }
    String key = RunKeys.TOPOLOGY.key();
    Origin origin = origin(key);
    Optional<String> why =
        BackendSupport.whyEmbedded(selected, origin.isUsers() && !value(OneJvm.KEY));
    if (why.isPresent() && value(RunKeys.TOPOLOGY).hasLocalProcesses()) {
      given.put(key, new Sourced("embedded", origin));
      deviations.add(new Deviation(key, origin, Deviations.Kind.UNSUPPORTED, why.get()));
    }
  }

  /** The lowest min ISR that the user set for one of these backends, or 0. */
  public int usersMinInSync(List<String> selected) {
    return selected.stream()
        .map(backend -> given.get(backend + "." + Cell.MIN_IN_SYNC))
        .filter(own -> own != null && own.origin().isUsers())
        .flatMap(own -> MinInSyncSweep.values(own.text()).stream())
        .mapToInt(Integer::intValue)
        .min()
        .orElse(0);
  }

  /**
   * Removes the values that are not in {@code wanted} from a list setting, unless the user set that
   * setting. If no value remains, the first wanted value is used.
   */
  public <T> void narrow(Setting<List<T>> key, List<T> wanted) {
    if (!isUsers(key) && !wanted.isEmpty() && !wanted.containsAll(value(key))) {
      List<T> kept = value(key).stream().filter(wanted::contains).toList();
      String text = key.type().writer().apply(kept.isEmpty() ? wanted.subList(0, 1) : kept);
      given.put(
          key.key(), new Sourced(text, new Origin(Kind.PRESET, value(RunKeys.PRESET).label())));
    }
  }

  /**
   * Registers the keys of all backends. A backend that runs an external server, such as Kafka, has
   * lower priority unless it is selected, so that it cannot make another backend's key ambiguous
   * when that key is written without its prefix.
   */
  private void addKeys(Collection<LogBackend> all, Collection<String> selected) {
    List<LogBackend> yielding = new ArrayList<>();
    for (LogBackend backend : all) {
      backends.add(backend.name());
      if (backend instanceof ServerBackend && !selected.contains(backend.name())) {
        yielding.add(backend);
      } else {
        names.add(backend.name() + ".", accepted(backend.settings()));
      }
    }
    yielding.forEach(one -> names.addYielding(one.name() + ".", accepted(one.settings())));
  }

  /**
   * Returns an input under the name by which a product takes it, and registers that name if it has
   * no prefix. The keys of rvi and its backends are returned as they are.
   */
  private Input ofProduct(SharedKeys keys, Input input) {
    Optional<KeyNames.Match> found = names.find(input.key());
    if (found.isPresent() && !names.passesThrough(input.key())) {
      return input;
    }
    String typed = found.map(KeyNames.Match::key).orElse(input.key());
    String key = keys.spelling(typed);
    if (found.isEmpty()) {
      keys.ofProducts(key).ifPresent(this::addSharedKey);
    }
    return key.equals(typed) ? input : input.withKey(key);
  }

  /**
   * Reports and removes the keys that only the product of an unselected backend has, before they
   * can be taken for a misspelling of another key.
   */
  private void refuseKeysOfUnselected(SharedKeys keys, List<Input> inputs, Problems problems) {
    for (Input input : List.copyOf(inputs)) {
      String key = input.key();
      Optional<String> owner =
          names.find(key).isEmpty() ? keys.unselectedOwner(key) : Optional.empty();
      if (owner.isPresent()) {
        inputs.remove(input);
        problems.add(
            key,
            input.origin(),
            "only %1$s has this key; add %1$s to backend, or write %1$s.%2$s to keep it for later"
                .formatted(owner.get(), key));
      }
    }
  }

  /** Registers a backend's key without its prefix, unless that name is taken. */
  private void addSharedKey(Setting<?> setting) {
    if (!names.hasFullKey(setting.key())) {
      names.add("", List.of(setting));
      shared.add(setting);
    }
  }

  /** Registers a key that a backend passes through, so that it is listed like a declared key. */
  private void register(String key) {
    if (!names.all().containsKey(key)) {
      String prefix = key.substring(0, key.indexOf('.') + 1);
      names.addYielding(prefix, List.of(names.find(key).orElseThrow().setting()));
    }
  }

  /** The keys, variables and workload fields that do not take effect as written. */
  public List<Deviation> deviations() {
    return deviations;
  }

  private static List<Setting<?>> accepted(List<Setting<?>> settings) {
    return withoutFlush(settings).stream().<Setting<?>>map(MinInSyncSweep::accepted).toList();
  }

  private static List<Setting<?>> withoutFlush(List<Setting<?>> settings) {
    return settings.stream().filter(one -> !one.key().equals(CommonSettings.FLUSH.key())).toList();
  }

  /**
   * Returns the inputs of the file, the environment and the command line, from lowest to highest
   * precedence.
   */
  private static List<Input> inputs(
      ConfigSources sources, @Nullable ConfigFile file, Problems problems) {
    List<Input> inputs = new ArrayList<>(file == null ? List.of() : ForeignFiles.inputsOf(file));
    inputs.addAll(Variables.of(sources.environment()));
    for (String property : sources.properties()) {
      String[] parts = property.split("=", 2);
      if (parts.length < 2 || parts[0].isBlank()) {
        problems.add(
            "command line -P "
                + Secrets.inSource(property)
                + ": expected key=value, as in -P backend=isr");
      } else {
        Origin origin = new Origin(Kind.COMMAND_LINE, "-P");
        inputs.add(new Input(parts[0].strip(), parts[1].strip(), origin));
      }
    }
    return inputs;
  }

  @Override
  public String expand(String path) {
    return UserPaths.expand(path, home);
  }

  /** The names of all backends, selected or not. */
  public Set<String> backends() {
    return backends;
  }

  /** Reports each selected backend that does not exist. */
  public void checkBackends(Problems problems) {
    for (String name : value(RunKeys.BACKEND)) {
      if (!backends.contains(name)) {
        String complaint = "no backend \"" + name + "\"" + Settings.suggestion(name, backends);
        problems.add(at(RunKeys.BACKEND.key()) + complaint);
      }
    }
  }

  private Sourced sourced(String key, Setting<?> setting) {
    return given.getOrDefault(key, new Sourced(setting.defaultText(), DEFAULT));
  }

  @Override
  public <T> T value(Setting<T> setting) {
    return setting.parse(sourced(setting.key(), setting).text());
  }

  public Origin origin(String key) {
    return given.getOrDefault(key, new Sourced("", DEFAULT)).origin();
  }

  /** Returns the prefix of an error message, which names the key and the origin of its value. */
  public String at(String key) {
    return Problems.at(key, origin(key));
  }

  @Override
  public String at(Setting<?> setting) {
    return at(setting.key());
  }

  public boolean isUsers(Setting<?> setting) {
    return origin(setting.key()).isUsers();
  }

  /**
   * Returns the values that were set for one backend. If several min ISR values are listed, the
   * lowest is used.
   */
  public Map<String, String> textsOf(String backend) {
    return sweepOf(backend).get(0);
  }

  /**
   * Returns the values that were set for one backend. There is one map for each listed min ISR
   * value, in ascending order of that value.
   */
  public List<Map<String, String>> sweepOf(String backend) {
    Map<String, String> texts = givenTo(backend);
    String minInSync = texts.get(Cell.MIN_IN_SYNC);
    if (minInSync == null) {
      return List.of(texts);
    }
    List<Map<String, String>> sweep = new ArrayList<>();
    for (int value : MinInSyncSweep.values(minInSync)) {
      texts.put(Cell.MIN_IN_SYNC, Integer.toString(value));
      sweep.add(new TreeMap<>(texts));
    }
    return sweep;
  }

  /**
   * Returns the values that were set for this backend, merged with those that were set for all
   * backends. The backend-specific values win.
   */
  private Map<String, String> givenTo(String backend) {
    Map<String, String> texts = new TreeMap<>();
    names
        .all()
        .forEach(
            (key, setting) -> {
              boolean common = COMMON.contains(setting) && key.equals(setting.key());
              if (given.containsKey(key) && (common || key.equals(backend + "." + setting.key()))) {
                texts.put(setting.key(), sourced(key, setting).text());
              }
            });
    return texts;
  }

  /** The keys that the user or the preset set for one backend alone. */
  public List<String> keysOf(String backend) {
    return given.keySet().stream().filter(key -> key.startsWith(backend + ".")).toList();
  }

  /** Returns the value and origin of every key of the run and of the selected backends. */
  public List<Assignment> assignments(Collection<String> selected) {
    List<Assignment> assignments = new ArrayList<>();
    names
        .all()
        .forEach(
            (key, setting) -> {
              if (key.equals(setting.key())
                  ? !shared.contains(setting)
                  : isShown(key, setting, selected)) {
                Sourced sourced = sourced(key, setting);
                assignments.add(
                    new Assignment(
                        key,
                        sourced.text(),
                        sourced.origin(),
                        setting.meaning(),
                        isShareable(key, setting, sourced)));
              }
            });
    return assignments;
  }

  private boolean isShareable(String key, Setting<?> setting, Sourced value) {
    if (!value.origin().isUsers() || value.text().equals(setting.defaultText())) {
      return true;
    }
    return key.equals(setting.key())
        ? !KeyChecks.isFreeText(setting)
        : available.stream()
            .filter(backend -> key.equals(backend.name() + "." + setting.key()))
            .anyMatch(backend -> Shareable.admits(backend, setting.key(), value.text()));
  }

  /**
   * Whether a backend's key is displayed. The backend must be selected. A common key with a backend
   * prefix, such as {@code isr.linger}, is displayed only if it was set.
   */
  private boolean isShown(String key, Setting<?> setting, Collection<String> selected) {
    boolean copy = COMMON.stream().anyMatch(common -> common.key().equals(setting.key()));
    return selected.contains(key.substring(0, key.indexOf('.')))
        && (!copy || given.containsKey(key));
  }
}
