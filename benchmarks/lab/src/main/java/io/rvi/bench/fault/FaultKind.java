package io.rvi.bench.fault;

import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.link.CutStyle;
import io.rvi.bench.link.Delay;
import io.rvi.bench.link.LinkShape;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The kinds of fault, with their parameters and factories. */
@SuppressWarnings("ImmutableEnumChecker") // The sets and factories are in fact immutable.
public enum FaultKind {
  /** Injects no fault. */
  NONE("none", Set.of(), parameters -> new NoFault()),
  /** Kills nodes with SIGKILL. */
  KILL("kill", Set.of(Names.AIM), p -> new NodeFault(false, aim(p))),
  /** Shuts nodes down gracefully. */
  STOP("stop", Set.of(Names.AIM), p -> new NodeFault(true, aim(p))),
  /** Pauses nodes with SIGSTOP, and resumes them with SIGCONT. */
  PAUSE("pause", Set.of(Names.AIM), p -> new PauseFault(aim(p))),
  /** Cuts all links between two groups of nodes. */
  CUT("cut", Names.SIDES, p -> partition(PartitionFault.Shape.CUT, p)),
  /** Cuts the traffic from one group of nodes to another. */
  CUT_ONE_WAY(
      "cut-one-way",
      Set.of(Names.AIM, Names.TO),
      p -> partition(PartitionFault.Shape.CUT_ONE_WAY, p)),
  /** Cuts all links of some nodes. */
  ISOLATE(
      "isolate", Set.of(Names.AIM, Names.STYLE), p -> partition(PartitionFault.Shape.ISOLATE, p)),
  /** Cuts all links between nodes that are not neighbours in a ring. */
  RING("ring", Set.of(Names.STYLE), p -> partition(PartitionFault.Shape.RING, p)),
  /** Splits the nodes into two halves, except for one node that reaches both. */
  BRIDGE("bridge", Set.of(Names.STYLE), p -> partition(PartitionFault.Shape.BRIDGE, p)),
  /** Delays or throttles the links of some nodes. */
  SLOW_LINK(
      "slow-link",
      Set.of(Names.AIM, Names.DELAY, Names.BANDWIDTH),
      p -> new SlowLinkFault(aim(p), shape(p))),
  /** Blocks writes to a disk. */
  DISK_STALL("disk-stall", Set.of(Names.AIM), p -> new DiskFault(DiskFault.Kind.STALL, aim(p))),
  /** Makes writes to a disk fail. */
  DISK_ERROR("disk-error", Set.of(Names.AIM), p -> new DiskFault(DiskFault.Kind.ERROR, aim(p))),
  /** Fills a disk. */
  DISK_FULL("disk-full", Set.of(Names.AIM), p -> new DiskFault(DiskFault.Kind.FULL, aim(p))),
  /** Kills nodes and discards their unsynced data. */
  POWER_LOSS(
      "power-loss", Set.of(Names.AIM), p -> new DiskFault(DiskFault.Kind.POWER_LOSS, aim(p))),
  /** Kills a node and empties its directory. */
  WIPE("wipe", Set.of(Names.AIM), p -> new DataFault(DataFault.Kind.WIPE, aim(p))),
  /** Kills a node and flips a bit in one of its files. */
  BIT_FLIP("bit-flip", Set.of(Names.AIM), p -> new DataFault(DataFault.Kind.BIT_FLIP, aim(p))),
  /** Kills a node and truncates one of its files. */
  TRUNCATE("truncate", Set.of(Names.AIM), p -> new DataFault(DataFault.Kind.TRUNCATE, aim(p))),
  /** Kills one ZooKeeper server. */
  ZOOKEEPER_LOSS("zookeeper-loss", Set.of(), p -> new ZooKeeperFault(false)),
  /** Kills a majority of the ZooKeeper servers. */
  ZOOKEEPER_QUORUM_LOSS("zookeeper-quorum-loss", Set.of(), p -> new ZooKeeperFault(true)),
  /** Lets a node's ZooKeeper session expire. */
  SESSION_EXPIRY("session-expiry", Set.of(Names.AIM), p -> new SessionExpiryFault(aim(p))),
  /** Makes a node's wall clock jump. No topology supports this fault. */
  CLOCK_STEP("clock-step", Set.of(), p -> new ClockStepFault());

  private final String text;
  private final Set<String> names;
  private final Function<Map<String, String>, Fault> maker;

  FaultKind(String text, Set<String> names, Function<Map<String, String>, Fault> maker) {
    this.text = text;
    this.names = names;
    this.maker = maker;
  }

  /** Returns the name used in configuration files. */
  public String text() {
    return text;
  }

  /** Returns the names of the parameters, in alphabetical order. */
  public Set<String> parameterNames() {
    return new TreeSet<>(names);
  }

  /** Whether it is a disk fault, which needs a loop volume. */
  boolean needsVolume() {
    return switch (this) {
      case DISK_STALL, DISK_ERROR, DISK_FULL, POWER_LOSS -> true;
      default -> false;
    };
  }

  /**
   * Creates a fault. Omitted parameters take their defaults.
   *
   * @throws IllegalArgumentException if a parameter is invalid; the message quotes it and says what
   *     is expected
   */
  Fault make(Map<String, String> parameters) {
    return maker.apply(parameters);
  }

  /** Finds a kind by its name in the configuration. */
  static Optional<FaultKind> of(String text) {
    return Arrays.stream(values()).filter(kind -> kind.text.equals(text)).findFirst();
  }

  /** Returns the names of all fault kinds, as used in configuration files. */
  static List<String> texts() {
    return Arrays.stream(values()).map(FaultKind::text).toList();
  }

  /**
   * Creates the fault that a spec describes.
   *
   * @throws IllegalArgumentException if the spec is invalid
   */
  public static Fault fault(FaultSpec spec) {
    return of(spec.kind())
        .orElseThrow(() -> new IllegalArgumentException("no fault " + spec.kind()))
        .make(spec.parameters());
  }

  /**
   * Checks whether the cluster supports the fault that is configured at {@code key}. Returns empty
   * if it does, and otherwise an error that names the offending key.
   */
  static Optional<SettingException> unavailable(String key, FaultSpec spec, ClusterSpec cluster) {
    Optional<SettingException> fault =
        fault(spec)
            .unavailable(cluster)
            .map(why -> new SettingException(key + ".fault", spec.toText() + ": " + why));
    return fault.or(
        () ->
            Stream.of(Names.AIM, Names.TO)
                .filter(spec.parameters()::containsKey)
                .flatMap(
                    name ->
                        FaultTarget.parse(spec.parameters().getOrDefault(name, ""))
                            .unavailable(cluster)
                            .map(why -> new SettingException(key + "." + name, why))
                            .stream())
                .findFirst());
  }

  private static FaultTarget aim(Map<String, String> parameters) {
    return FaultTarget.parse(parameters.getOrDefault(Names.AIM, "leader"));
  }

  private static Fault partition(PartitionFault.Shape shape, Map<String, String> parameters) {
    return new PartitionFault(
        shape,
        aim(parameters),
        FaultTarget.parse(parameters.getOrDefault(Names.TO, "all")),
        SettingType.oneOf(CutStyle.class).parse(parameters.getOrDefault(Names.STYLE, "silence")));
  }

  private static LinkShape shape(Map<String, String> parameters) {
    String bandwidth = parameters.get(Names.BANDWIDTH);
    Delay delay =
        Delay.parse(parameters.getOrDefault(Names.DELAY, bandwidth == null ? "50ms" : "0ms"));
    return new LinkShape(delay, bandwidth == null ? 0 : SettingType.BYTES.parse(bandwidth));
  }

  /** The names of parameters. */
  private static final class Names {
    static final String AIM = "aim";
    static final String TO = "to";
    static final String STYLE = "style";
    static final String DELAY = "delay";
    static final String BANDWIDTH = "bandwidth";
    static final Set<String> SIDES = Set.of(AIM, TO, STYLE);
  }
}
