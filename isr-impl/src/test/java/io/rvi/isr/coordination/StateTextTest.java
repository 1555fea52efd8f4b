package io.rvi.isr.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.CommonPrefix;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Nonce;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.Placement;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the text format of a partition's state in ZooKeeper. */
final class StateTextTest {
  private static final String PATH = "/brokers/t/0";
  private static final NodeId N1 = new NodeId(1);
  private static final NodeId N2 = new NodeId(2);

  @Test
  void shouldReadWhatItWrote() {
    PartitionState moving = state(new Placement(List.of(N1), List.of(N2), List.of(-7L, 8L)));

    assertThat(StateText.state(node(text(moving))).state()).isEqualTo(moving);
  }

  @Test
  void shouldReadAPlacementFromBeforeWishesHadIds() {
    PartitionState moving = state(new Placement(List.of(N1), List.of(N2), List.of(8L)));
    String older = text(moving).replace("wishes=8\n", "");
    assertThat(older).isNotEqualTo(text(moving));

    assertThat(StateText.state(node(older)).state())
        .isEqualTo(state(new Placement(List.of(N1), List.of(N2), List.of())));
  }

  @Test
  void shouldReadBackAPrefixAndTheRankOfARestore() {
    PartitionState plain = state(new Placement(List.of(N1), List.of(), List.of()));
    PartitionState full =
        new PartitionState(
            plain.topicId(),
            N1,
            4,
            plain.isr(),
            List.of(),
            2,
            plain.nonce(),
            null,
            new CommonPrefix(60, 1, 3),
            new OffsetAndEpoch(70, 2));

    assertThat(StateText.state(node(text(full))).state()).isEqualTo(full);
  }

  @Test
  void shouldReadVersionOneAndRefuseALaterVersionThanItsOwn() {
    PartitionState plain = state(new Placement(List.of(N1), List.of(), List.of()));
    assertThat(text(plain)).startsWith("version=2\n");

    assertThat(StateText.state(node(text(plain).replace("version=2\n", ""))).state())
        .isEqualTo(plain);
    assertThatThrownBy(() -> StateText.state(node(text(plain).replace("version=2", "version=3"))))
        .hasMessageContaining(PATH + " has format version 3");
  }

  private static String text(PartitionState state) {
    return new String(StateText.write(PATH, state), StandardCharsets.UTF_8);
  }

  private static ZNode node(String text) {
    return new ZNode(PATH, text, 3, 1, 2, 0);
  }

  private static PartitionState state(Placement placement) {
    Member member = new Member(N1, new UUID(1, 1), 5);
    return new PartitionState(
        new UUID(7, 7), N1, 4, List.of(member), List.of(), 2, new Nonce("n1/5", 9), placement);
  }
}
