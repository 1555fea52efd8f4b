package io.rvi.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VoteFileTest {
  @ParameterizedTest
  @CsvSource({"5, n1, 6, n2", "5, , 6, n2", "6, , 6, n2", "7, , 7, ''", "7, n1, 7, n1"})
  void shouldForgetAVoteOnlyForALaterTerm(
      long term, @Nullable String vote, long keptTerm, String keptVote, @TempDir Path directory)
      throws IOException {
    Path file = directory.resolve("raft-meta");
    VoteFile votes = new VoteFile(file, RaftStorageMetadata.getDefault(), failure -> {});
    votes.persist(RaftStorageMetadata.valueOf(6, RaftPeerId.valueOf("n2")));

    votes.persist(
        RaftStorageMetadata.valueOf(term, vote == null ? null : RaftPeerId.valueOf(vote)));

    assertThat(file).hasContent("term=" + keptTerm + "\nvotedFor=" + keptVote + "\n");
  }
}
