package io.rvi.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Appended;
import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.raft.wire.AppendRequest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which appends share a log entry. */
@Tag("slow")
final class ClientBatchingTest {
  private static final int BURST = 20;
  private static final int RECORD_BYTES = 777;

  /** The number of records in each entry of the topic "t", by log index. */
  private final Map<Long, Integer> entries = new ConcurrentHashMap<>();

  @AfterEach
  void stopWatching() {
    SentRequests.release();
  }

  @Test
  void shouldSendALoneAppendAloneAndThoseThatBeatTheNetworkThreadTogether() throws Exception {
    SentRequests.intercept((local, remote, arguments) -> see(arguments[0]));
    try (ContractCluster cluster = EmbeddedClusters.of(new RaftBackend()).create(2, Map.of());
        LogClient client = cluster.connect("client", Map.of("request.deadline", "50s"))) {
      client.createTopic("t", 1, 2).get();
      client.createTopic("other", 1, 2).get();
      ReplicatedLog log = client.open("t", 0);
      log.append(new byte[RECORD_BYTES]).get();

      CompletableFuture<Void> woken = new CompletableFuture<>();
      List<CompletableFuture<Appended>> burst;
      try {
        holdNetworkThread(client.open("other", 0), woken);
        burst = Stream.generate(() -> log.append(new byte[RECORD_BYTES])).limit(BURST).toList();
      } finally {
        woken.complete(null);
      }
      burst.get(BURST - 1).get();
      log.append(new byte[RECORD_BYTES]).get();

      // A batch is in the log twice if an election made the client resend it.
      assertThat(new TreeMap<>(entries).values()).containsOnly(1, BURST).startsWith(1).endsWith(1);
    }
  }

  @Test
  void shouldHaveFailedAnAppendThatTheNetworkThreadHasNotSeenWhenCloseReturns() throws Exception {
    try (ContractCluster cluster = EmbeddedClusters.of(new RaftBackend()).create(1, Map.of())) {
      for (int i = 0; i < 50; i++) {
        LogClient client = cluster.connect("client-" + i, Map.of());
        CompletableFuture<Appended> append = client.open("t", 0).append(new byte[1]);

        client.close();

        assertThat(append).isCompletedExceptionally();
      }
    }
  }

  /** An append's callback runs on the network thread, unless the append has already completed. */
  private static void holdNetworkThread(ReplicatedLog log, CompletableFuture<Void> until)
      throws Exception {
    Thread test = Thread.currentThread();
    CompletableFuture<Boolean> isHeld;
    do {
      CompletableFuture<Boolean> attempt = new CompletableFuture<>();
      var unused =
          log.append(new byte[1])
              .whenComplete(
                  (appended, failure) -> {
                    boolean holds = !Thread.currentThread().equals(test);
                    attempt.complete(holds);
                    if (holds) {
                      until.join();
                    }
                  });
      isHeld = attempt;
    } while (!isHeld.get());
  }

  private boolean see(Object request) {
    if (request instanceof AppendEntriesRequestProto append) {
      for (LogEntryProto entry : append.getEntriesList()) {
        AppendRequest.find(entry.getStateMachineLogEntry().getLogData())
            .filter(batch -> batch.body().size() > RECORD_BYTES)
            .ifPresent(batch -> entries.put(entry.getIndex(), batch.count()));
      }
    }
    return false;
  }
}
