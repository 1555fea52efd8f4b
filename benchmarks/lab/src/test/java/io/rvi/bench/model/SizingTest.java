package io.rvi.bench.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.model.Survival.PowerLoss;
import io.rvi.bench.model.Survival.ZoneLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares the sizing formulas with an exhaustive search, which represents sets of servers as bit
 * masks.
 */
final class SizingTest {
  /** No randomly generated requirement needs more servers than this. */
  private static final int SERVERS_MAX = 9;

  private final Random random = new Random(1);

  @ParameterizedTest
  @EnumSource
  void shouldAgreeWithASearchOverPlacementsAndFailures(Protocol protocol) {
    for (int i = 0; i < 200; i++) {
      Survival wanted = draw();

      Optional<Sizing> sized = Sizing.smallest(protocol, wanted);

      assertThat(sized.map(one -> List.of(one.replicas(), one.copies(), one.coordinators())))
          .as("%s", wanted)
          .isEqualTo(search(protocol, wanted));
      sized.ifPresent(one -> checkPlacement(one, wanted));
    }
  }

  private static void checkPlacement(Sizing sized, Survival wanted) {
    List<Integer> replicas = Sizing.placement(sized.replicas(), wanted.zones());
    List<Integer> voters = Sizing.placement(sized.coordinators(), wanted.zones());
    assertThat(total(replicas)).isEqualTo(sized.replicas());
    assertThat(survives(replicas, sized.copies(), wanted)).as("%s", wanted).isTrue();
    assertThat(voters.isEmpty() || writes(voters, total(voters) / 2 + 1, wanted))
        .as("%s", wanted)
        .isTrue();
    assertThat(sized.machineFailures()).isGreaterThanOrEqualTo(wanted.crashes());
  }

  @ParameterizedTest
  @EnumSource
  void shouldNeverShrinkForAHarderRequirement(Protocol protocol) {
    for (int i = 0; i < 2_000; i++) {
      Survival easy = draw();
      Survival other = draw();
      Survival hard =
          new Survival(
              max(easy.crashes(), other.crashes()),
              max(easy.disks(), other.disks()),
              Math.min(easy.zones(), other.zones()),
              max(easy.zoneLoss(), other.zoneLoss()),
              max(easy.powerLoss(), other.powerLoss()));

      Optional<Sizing> large = Sizing.smallest(protocol, hard);

      if (large.isPresent()) {
        Sizing small = Sizing.smallest(protocol, easy).orElseThrow();
        assertThat(large.get())
            .as("%s against %s", hard, easy)
            .matches(one -> one.replicas() >= small.replicas() && one.copies() >= small.copies())
            .matches(one -> one.machines() >= small.machines() && (one.fsync() || !small.fsync()));
      }
    }
  }

  private static <T extends Comparable<T>> T max(T one, T other) {
    return one.compareTo(other) < 0 ? other : one;
  }

  private Survival draw() {
    return new Survival(
        random.nextInt(4),
        random.nextInt(4),
        1 + random.nextInt(5),
        List.of(ZoneLoss.values()).get(random.nextInt(3)),
        List.of(PowerLoss.values()).get(random.nextInt(3)));
  }

  /**
   * Searches for the smallest sufficient numbers of replicas, of copies that a write needs, and of
   * ZooKeeper servers.
   */
  private static Optional<List<Integer>> search(Protocol protocol, Survival wanted) {
    boolean isRaft = protocol == Protocol.MAJORITY;
    Optional<Integer> coordinators =
        isRaft
            ? Optional.of(0)
            : IntStream.rangeClosed(1, SERVERS_MAX)
                .boxed()
                .filter(
                    n ->
                        placements(n, wanted.zones(), n).stream()
                            .anyMatch(one -> writes(one, n / 2 + 1, wanted)))
                .findFirst();
    for (int n = 1; n <= SERVERS_MAX && coordinators.isPresent(); n++) {
      for (int copies : isRaft ? new int[] {n / 2 + 1} : IntStream.rangeClosed(1, n).toArray()) {
        if (placements(n, wanted.zones(), n).stream()
            .anyMatch(one -> survives(one, copies, wanted))) {
          return Optional.of(List.of(n, copies, coordinators.get()));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns every way to divide the servers among the zones, ignoring the order of the zones. */
  private static List<List<Integer>> placements(int servers, int zones, int most) {
    if (zones == 0) {
      return servers == 0 ? List.of(List.of()) : List.of();
    }
    List<List<Integer>> all = new ArrayList<>();
    for (int here = 0; here <= Math.min(servers, most); here++) {
      for (List<Integer> rest : placements(servers - here, zones - 1, here)) {
        List<Integer> placement = new ArrayList<>(rest);
        placement.add(here);
        all.add(placement);
      }
    }
    return all;
  }

  /** A record is lost if all replicas that acknowledged it can be destroyed together. */
  private static boolean survives(List<Integer> placement, int copies, Survival wanted) {
    return writes(placement, copies, wanted)
        && failures(placement, wanted.disks(), 0, wanted)
            .noneMatch(set -> Integer.bitCount(set) == copies);
  }

  private static boolean writes(List<Integer> placement, int quorum, Survival wanted) {
    int beyondZone = wanted.zoneLoss() == ZoneLoss.ZONE_AND_CRASH ? 1 : 0;
    int servers = total(placement);
    return failures(placement, wanted.crashes(), beyondZone, wanted)
        .allMatch(set -> servers - Integer.bitCount(set) >= quorum);
  }

  private static IntStream failures(
      List<Integer> placement, int anywhere, int beyondZone, Survival wanted) {
    int[] zones =
        IntStream.range(0, wanted.losesZone() ? placement.size() : 0)
            .map(i -> ((1 << placement.get(i)) - 1) << total(placement.subList(0, i)))
            .toArray();
    return IntStream.range(0, 1 << total(placement))
        .filter(
            set ->
                Integer.bitCount(set) <= anywhere
                    || IntStream.of(zones)
                        .anyMatch(zone -> Integer.bitCount(set & ~zone) <= beyondZone));
  }

  private static int total(List<Integer> placement) {
    return placement.stream().mapToInt(Integer::intValue).sum();
  }
}
