package io.rvi.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.Fakes;
import io.rvi.raft.wire.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which missing segments count as damage. */
final class NewestSegmentsTest {
  private static final RaftGroupId GROUP = Names.catalog("c");

  @Test
  void shouldAcceptATruncatedSegmentButMissACommittedOne(@TempDir Path home) throws IOException {
    NewestSegments marks = markThreeSegments(home);

    Files.delete(home.resolve("current/log_inprogress_10"));
    assertThat(marks.missing(GROUP, home)).isEmpty();

    Files.delete(home.resolve("current/log_5-9"));
    assertThat(marks.missing(GROUP, home)).map(LogDamage::index).contains(5L);
  }

  /**
   * A leader can truncate a committed segment, because a majority that lost power without fsync can
   * elect a leader that lacks committed entries.
   */
  @Test
  void shouldAcceptACommittedSegmentThatALeaderTruncatesButStillMissAnOlderOne(@TempDir Path home)
      throws IOException {
    NewestSegments marks = markThreeSegments(home);

    marks.beforeTruncation(GROUP, home, 5);
    Files.delete(home.resolve("current/log_inprogress_10"));
    Files.delete(home.resolve("current/log_5-9"));
    assertThat(marks.missing(GROUP, home)).isEmpty();

    Files.delete(home.resolve("current/log_0-4"));
    assertThat(marks.missing(GROUP, home)).map(LogDamage::index).contains(0L);
  }

  /**
   * Creates a log of three segments, and returns a {@code NewestSegments} that has recorded it. The
   * second segment holds the last committed entry.
   */
  private static NewestSegments markThreeSegments(Path home) throws IOException {
    Path current = Files.createDirectory(home.resolve("current"));
    Files.createFile(current.resolve("log_0-4"));
    Files.createFile(current.resolve("log_5-9"));
    Files.createFile(current.resolve("log_inprogress_10"));
    RaftLog log =
        Fakes.answering(RaftLog.class, Map.of("getLastCommittedIndex", 7L, "getNextIndex", 11L));
    RaftGroupMemberId member = RaftGroupMemberId.valueOf(RaftPeerId.valueOf("n1"), GROUP);
    NewestSegments marks = new NewestSegments(home);
    marks.update(
        Fakes.answering(
            RaftServer.Division.class, Map.of("getMemberId", member, "getRaftLog", log)),
        home,
        0);
    return marks;
  }
}
