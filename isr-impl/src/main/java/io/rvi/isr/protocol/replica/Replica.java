package io.rvi.isr.protocol.replica;

import io.rvi.isr.protocol.Effects;
import io.rvi.isr.protocol.FetchError;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.FetchResponse;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.TopicPartition;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A replica's identity, which is the same whether it leads or follows.
 *
 * @param self this node, with its storage id and current incarnation
 */
record Replica(Member self, TopicPartition partition, UUID topicId) {
  /** Responds to a fetch with an error. */
  void answer(long requestId, FetchRequest request, FetchError error, long epoch, Effects out) {
    answer(requestId, request, error, epoch, null, out);
  }

  void answer(
      long requestId,
      FetchRequest request,
      FetchError error,
      long epoch,
      @Nullable OffsetAndEpoch position,
      Effects out) {
    FetchResponse head =
        new FetchResponse(
            request.topicId(),
            request.partition(),
            epoch,
            request.correlationId(),
            request.fetchOffset(),
            error,
            position,
            -1,
            0,
            List.of());
    out.add(
        new ReplicaEffect.AnswerFetch(requestId, head, request.fetchOffset(), request.maxBytes()));
  }
}
