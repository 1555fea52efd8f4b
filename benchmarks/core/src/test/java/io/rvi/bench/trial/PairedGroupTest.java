package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.host.Host;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how a group of clusters and baselines that run together interleaves its members' loads,
 * handles failures and is split to fit into memory.
 */
final class PairedGroupTest {
  private static final long GIB = 1L << 30;

  private final List<String> events = new ArrayList<>();

  private final class Named implements PairedGroup.Member {
    private final String name;

    Named(String name) {
      this.name = name;
    }

    @Override
    public void close() {
      events.add("close " + name);
    }
  }

  @Test
  void shouldGiveEveryLoadOneTurnPerRoundInASeededOrder() throws InterruptedException {
    List<String> turns = turns(1);

    for (int round = 0; round < 10; round++) {
      assertThat(turns.subList(4 * round, 4 * round + 4))
          .containsExactlyInAnyOrder("a1", "a2", "b1", "b2");
    }
    assertThat(turns.subList(0, 20)).isNotEqualTo(turns.subList(20, 40));
    assertThat(turns(1)).isEqualTo(turns);
    assertThat(turns(2)).isNotEqualTo(turns);
  }

  private List<String> turns(long seed) throws InterruptedException {
    List<String> turns = new ArrayList<>();
    var unused =
        PairedGroup.run(
            List.of(new Named("a"), new Named("b")),
            new Random(seed),
            set ->
                set.inRounds(
                    10,
                    one -> List.of(() -> turns.add(one.name + 1), () -> turns.add(one.name + 2))));
    return turns;
  }

  @Test
  void shouldCloseAFailedMemberAtOnceAndGoOnWithTheOthers() throws InterruptedException {
    Named failing = new Named("a");

    Map<Named, String> failures =
        PairedGroup.run(
            List.of(failing, new Named("b")),
            new Random(1),
            set -> {
              set.each(
                  one -> {
                    if (one.equals(failing)) {
                      throw new IOException("no disk");
                    }
                  });
              set.each(one -> events.add("work " + one.name));
            });

    assertThat(failures).isEqualTo(Map.of(failing, "no disk"));
    assertThat(events).containsExactly("close a", "work b", "close b");
  }

  @ParameterizedTest
  @CsvSource({"16, a1 b1 a2 b2", "8, a1 b1|a2 b2", "4, a1|b1|a2|b2", "1, a1|b1|a2|b2"})
  void shouldPartBackendsOnlyWhenNothingElseFits(long memoryGib, String expected) {
    MemoryBudget memory = new MemoryBudget(List.of(new Host.Kernel("k", 2, memoryGib * GIB)), GIB);

    assertThat(split(memory)).isEqualTo(expected);
  }

  @Test
  void shouldCountEachHostsMemoryAndThatOfASharedKernelOnce() {
    List<Host.Kernel> own =
        Stream.of("x", "y", "z").map(id -> new Host.Kernel(id, 2, 6 * GIB)).toList();

    assertThat(split(new MemoryBudget(own, GIB))).isEqualTo("a1 b1 a2 b2");
    assertThat(split(new MemoryBudget(Collections.nCopies(3, own.get(0)), GIB)))
        .isEqualTo("a1|b1|a2|b2");
  }

  private static String split(MemoryBudget memory) {
    return memory
        .split(
            List.of("a1", "b1", "a2", "b2"),
            name -> new MemoryBudget.Need(3, GIB, 0, false),
            List.of(name -> name.charAt(1)))
        .stream()
        .map(set -> String.join(" ", set))
        .collect(Collectors.joining("|"));
  }
}
