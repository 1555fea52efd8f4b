package io.rvi.isr.node;

import io.netty.buffer.ByteBuf;
import io.rvi.isr.batch.BatchBytes;
import io.rvi.isr.batch.BatchException;
import io.rvi.isr.batch.BatchHeader;
import io.rvi.isr.coordination.Coordination;
import io.rvi.isr.protocol.FetchError;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.FetchResponse;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.controller.TopicAssignment;
import io.rvi.isr.wire.ClientMessage;
import io.rvi.isr.wire.Connection;
import io.rvi.isr.wire.Message;
import io.rvi.isr.wire.ReplicaMessage;
import io.rvi.isr.wire.RequestHandler;
import io.rvi.isr.wire.SessionMessage;
import io.rvi.isr.wire.Transport;
import io.rvi.isr.wire.WireError;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Routes incoming requests to a replica or the controller, and refuses requests that this node
 * cannot serve.
 */
final class RequestDispatcher implements RequestHandler {
  private static final SessionMessage.Done DONE = new SessionMessage.Done();

  private final int recordBytesMax;
  private final CachedCluster view;
  private @Nullable Handlers handlers;
  private boolean stopping;

  /** The components that handle requests once the node has started. */
  record Handlers(Replicas replicas, AdminHandler admin, Coordination coordination) {}

  RequestDispatcher(int recordBytesMax, CachedCluster view) {
    this.recordBytesMax = recordBytesMax;
    this.view = view;
  }

  /** Starts serving requests. */
  void open(Handlers started) {
    handlers = started;
  }

  /** Refuses all further requests because the node is stopping. */
  void stop() {
    stopping = true;
  }

  @Override
  public void requested(Connection connection, int correlation, Message request, ByteBuf payload) {
    RequestContext caller = new RequestContext(connection, correlation);
    Handlers targets = handlers;
    if (targets == null || stopping) {
      refuse(caller, WireError.STOPPING, "the node is starting or stopping");
    } else if (request instanceof ClientMessage.ProduceRequest produce) {
      produce(targets, caller, produce, payload);
    } else if (request instanceof ReplicaMessage.Fetch fetch) {
      fetch(targets, caller, fetch.request());
    } else if (request instanceof ClientMessage.ReadRequest read) {
      read(targets, caller, read);
    } else if (request instanceof ReplicaMessage.Report report) {
      report(targets, report);
    } else {
      handleControlRequest(targets, caller, request);
    }
  }

  private void handleControlRequest(Handlers targets, RequestContext caller, Message request) {
    if (request instanceof ClientMessage.MetadataRequest metadata) {
      metadata(targets, caller, metadata.topic());
    } else if (request instanceof ClientMessage.DescribeRequest describe) {
      caller
          .connection()
          .reply(
              caller.correlation(),
              new ClientMessage.DescribeReply(targets.replicas().reports(describe.topicId())));
    } else if (request instanceof ClientMessage.CreateTopicRequest create) {
      targets.admin().createTopic(caller, create);
    } else if (request instanceof ClientMessage.ReassignRequest reassign) {
      targets.admin().reassign(caller, reassign);
    } else if (request instanceof ClientMessage.TransferRequest transfer) {
      targets.admin().transferLeadership(caller, transfer);
    } else if (request instanceof ReplicaMessage.LeaveRequest leave) {
      targets.admin().leave(caller, leave.node(), leave.incarnation());
    } else if (request instanceof ReplicaMessage.StateRequest state) {
      states(targets, caller, state.states());
    } else if (request instanceof ReplicaMessage.ChangeNotice) {
      // Acknowledge the notice and do nothing else, because the controller already watches every
      // partition's state.
      caller.connection().reply(caller.correlation(), DONE);
    } else {
      refuse(caller, WireError.UNSUPPORTED, "no such request: " + request.type());
    }
  }

  private void produce(
      Handlers targets,
      RequestContext caller,
      ClientMessage.ProduceRequest request,
      ByteBuf payload) {
    HostedReplica replica = targets.replicas().find(request.topicId(), request.partition());
    if (replica == null) {
      refuseUnhosted(targets, caller, request.topicId(), request.partition());
      return;
    }
    ByteBuffer bytes = payload.nioBuffer();
    int at = bytes.position();
    try {
      BatchHeader header = BatchBytes.checked(bytes, at);
      int largest = BatchBytes.checkRecords(bytes, at, header);
      if (header.bytes() != bytes.remaining()) {
        refuse(caller, WireError.CORRUPT_BATCH, "the payload is not exactly one batch");
      } else if (header.bytes() > Transport.BATCH_BYTES_MAX) {
        refuse(
            caller,
            WireError.RECORD_TOO_LARGE,
            "a batch of "
                + header.bytes()
                + " bytes exceeds the limit of "
                + Transport.BATCH_BYTES_MAX);
      } else if (largest > recordBytesMax) {
        refuse(
            caller,
            WireError.RECORD_TOO_LARGE,
            "a record of " + largest + " bytes is larger than record.bytes.max " + recordBytesMax);
      } else {
        replica.produce(
            caller, new StoredBatch(bytes, at, header, false), request.offsetMin(), payload);
      }
    } catch (BatchException e) {
      refuse(caller, WireError.CORRUPT_BATCH, "the payload is not a batch: " + e.fault().words());
    }
  }

  private void read(Handlers targets, RequestContext caller, ClientMessage.ReadRequest request) {
    HostedReplica replica = targets.replicas().find(request.topicId(), request.partition());
    if (replica == null) {
      refuseUnhosted(targets, caller, request.topicId(), request.partition());
    } else {
      replica.read(caller, request);
    }
  }

  private static void fetch(Handlers targets, RequestContext caller, FetchRequest request) {
    HostedReplica replica = targets.replicas().find(request.topicId(), request.partition());
    if (replica != null) {
      replica.fetch(caller, request);
      return;
    }
    FetchResponse unknown =
        new FetchResponse(
            request.topicId(),
            request.partition(),
            request.leaderEpoch(),
            request.correlationId(),
            request.fetchOffset(),
            FetchError.UNKNOWN_TOPIC,
            request.isProbe()
                ? targets
                    .replicas()
                    .committedOnDisk(new ReplicaKey(request.topicId(), request.partition()))
                : null,
            0,
            0,
            List.of());
    caller.connection().reply(caller.correlation(), new ReplicaMessage.FetchReply(unknown));
  }

  private static void report(Handlers targets, ReplicaMessage.Report report) {
    HostedReplica replica =
        targets.replicas().find(report.report().topicId(), report.report().partition());
    if (replica != null) {
      replica.report(report.report());
    }
  }

  /**
   * Responds to a metadata request. A topic that is missing from the cache may have just been
   * created, so the node syncs with ZooKeeper before it reports the topic as unknown.
   */
  private void metadata(Handlers targets, RequestContext caller, String name) {
    if (view.topic(name) != null) {
      answerMetadata(caller, name);
    } else {
      targets
          .coordination()
          .whenInStep(
              () -> answerMetadata(caller, name),
              () -> refuse(caller, WireError.NOT_READY, "the node cannot read from ZooKeeper"));
    }
  }

  private void answerMetadata(RequestContext caller, String name) {
    TopicAssignment topic = view.topic(name);
    if (topic == null) {
      refuse(caller, WireError.UNKNOWN_TOPIC, "no topic " + name);
    } else {
      caller
          .connection()
          .reply(
              caller.correlation(),
              new ClientMessage.MetadataReply(topic.topicId(), view.partitions(topic)));
    }
  }

  private static void states(Handlers targets, RequestContext caller, List<Metadata> states) {
    if (states.isEmpty()) {
      refuse(caller, WireError.INVALID_ARGUMENT, "a state request without a state");
      return;
    }
    AtomicInteger open = new AtomicInteger(states.size());
    boolean taken = true;
    for (Metadata state : states) {
      taken &=
          targets
              .replicas()
              .metadata(
                  state,
                  () -> {
                    if (open.decrementAndGet() == 0) {
                      caller.connection().reply(caller.correlation(), DONE);
                    }
                  });
    }
    if (!taken) {
      // After this refusal, the controller resends every state in the request, including those that
      // were accepted. The duplicates are harmless.
      refuse(caller, WireError.NOT_READY, "this node is not registered yet, or has no log yet");
    }
  }

  private void refuseUnhosted(
      Handlers targets, RequestContext caller, UUID topicId, int partition) {
    TopicAssignment topic = view.topic(topicId);
    if (topic == null) {
      refuse(caller, WireError.UNKNOWN_TOPIC, "no topic of id " + topicId);
    } else if (partition < 0 || partition >= topic.replicas().size()) {
      refuse(
          caller,
          WireError.UNKNOWN_PARTITION,
          "topic "
              + topic.topic()
              + " has partitions 0 to "
              + (topic.replicas().size() - 1)
              + ", not "
              + partition);
    } else {
      TopicPartition name = new TopicPartition(topic.topic(), partition);
      ReplicaName hidden = targets.replicas().hiddenBy(topic.topic());
      String cause =
          hidden == null ? OfflineCause.of(name, view, null) : OfflineCause.ofUnknownTopic(hidden);
      caller
          .connection()
          .refuse(
              caller.correlation(),
              WireError.NOT_LEADER,
              view.leaderId(name),
              Objects.requireNonNullElse(cause, name + " has no replica here"));
    }
  }

  private static void refuse(RequestContext caller, WireError error, String detail) {
    caller.connection().refuse(caller.correlation(), error, 0, detail);
  }
}
