package io.rvi.raft.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.raft.wire.Standing.Role;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;

/** Tests the messages with which nodes compare their logs. */
final class StandingsTest {
  private static final List<UUID> GROUPS = List.of(new UUID(1, 1), new UUID(1, 2));

  @Test
  void shouldCarryTheGroupsAndTheirStandings() {
    Query query = new Query.Standings(GROUPS);
    List<Standing> standings =
        List.of(new Standing(Role.VOTER, 3, 2, 9, TermIndex.valueOf(1, 7)), Standing.ABSENT);

    assertThat(Query.parse(query.encode())).isEqualTo(query);
    assertThat(Standing.parse(Standing.encode(standings))).isEqualTo(standings);
  }

  @Test
  void shouldCarryTheSenderAndItsCommitPoints() {
    Query notice =
        new Query.CommitNotice(
            new NodeId(3),
            Map.of(
                RaftGroupId.valueOf(GROUPS.get(0)), TermIndex.valueOf(1, 7),
                RaftGroupId.valueOf(GROUPS.get(1)), TermIndex.valueOf(4, 2)));

    assertThat(Query.parse(notice.encode())).isEqualTo(notice);
  }
}
