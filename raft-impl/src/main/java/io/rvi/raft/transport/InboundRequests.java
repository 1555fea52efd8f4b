package io.rvi.raft.transport;

import io.rvi.raft.link.Frame;
import io.rvi.raft.link.FrameDecoder;
import io.rvi.raft.link.MalformedFrameException;
import io.rvi.raft.link.NetworkThread;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Controls the flow of requests on one connection. Only the network thread accesses this object's
 * state.
 *
 * <p>The connection stops reading while its next request waits for memory, while too many requests
 * are queued, or while its peer is not reading the replies. It is closed if its peer holds memory
 * and makes no progress.
 */
final class InboundRequests extends ChannelInboundHandlerAdapter implements FrameDecoder.Gate {
  private static final Logger LOG = LoggerFactory.getLogger(InboundRequests.class);
  private static final int QUEUED_REQUESTS_MAX = 4_096;

  /** How long a peer may leave a request incomplete, or take nothing of a reply. */
  private static final Duration STALL_MAX = Duration.ofSeconds(30);

  /**
   * The same limit while others wait for the memory of its request. It is below their deadlines.
   */
  private static final Duration CONTENDED_STALL_MAX = Duration.ofSeconds(2);

  private final Channel channel;
  private final RequestHandler handler;
  private final ReplyWriter replies;
  private final Admission admission;
  private final Lanes lanes;
  private final Reads reads;

  /** The requests with records that have been admitted and not answered. */
  private final AtomicInteger unanswered = new AtomicInteger();

  private long receivedAtCheck;
  private long notSendingNanos;
  private long notReadingNanos;

  InboundRequests(
      Channel channel,
      NetworkThread network,
      RequestHandler handler,
      Budgets budgets,
      int bodyBytesMax) {
    this.channel = channel;
    this.handler = handler;
    this.replies = new ReplyWriter(channel, bodyBytesMax);
    this.admission =
        new Admission(
            budgets,
            () -> {
              var unused = network.submit(this::resume);
            });
    this.lanes = new Lanes(network, handler, this::updateReading);
    this.reads = new Reads(network, budgets, lanes, replies, this::updateReading);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    Objects.requireNonNull(channel.pipeline().get(FrameDecoder.class)).setGate(this);
  }

  @Override
  public boolean mayGather(Frame.Kind kind, int bodyBytes, ByteBuffer head) {
    return stopUnless(admission.mayGather(kind, bodyBytes, head));
  }

  @Override
  public boolean admits(Frame.Kind kind, int bodyBytes, ByteBuffer head) {
    return stopUnless(admission.admits(kind, bodyBytes, head));
  }

  private boolean stopUnless(boolean admitted) {
    if (!admitted) {
      updateReading();
    }
    return admitted;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws IOException {
    Frame request = (Frame) message;
    if (!channel.isOpen()) {
      return;
    }
    if (request.kind().reply() == null) {
      throw new MalformedFrameException(request.kind() + " is not a request");
    }
    Budget.Claim claim = admission.take();
    Optional<ReadRequest> read = ReadRequest.of(request);
    if (claim != null) {
      addClaimed(request, claim);
    } else if (read.isPresent()) {
      reads.add(read.get());
    } else {
      lanes.add(
          request,
          (body, failure) ->
              replies.write(Frame.reply(request.kind(), request.id(), body, failure)));
    }
    updateReading();
  }

  private void addClaimed(Frame request, Budget.Claim claim) {
    if (request.body() instanceof AppendEntriesRequestProto append) {
      claim.grow((long) append.getEntriesCount() * Budgets.OVERHEAD_BYTES);
    }
    Frame.Kind kind = request.kind();
    long id = request.id();
    ByteString group = RequestHandler.group(request.body());
    unanswered.incrementAndGet();
    lanes.add(
        request,
        (body, failure) -> {
          unanswered.decrementAndGet();
          try {
            replies.write(Frame.reply(kind, id, body, failure));
          } finally {
            // A leader that steps down refuses writes that are still queued for its disk.
            if (body instanceof RaftClientReplyProto reply && !reply.getRpcReply().getSuccess()) {
              handler.whenWritten(group, claim::release);
            } else {
              claim.release();
            }
          }
        });
  }

  private void resume() {
    if (channel.isOpen()) {
      FrameDecoder.resume(channel);
      updateReading();
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    updateReading();
  }

  private boolean hasRoom() {
    return !admission.isWaiting() && lanes.size() + reads.waiting() < QUEUED_REQUESTS_MAX;
  }

  private void updateReading() {
    boolean wanted = hasRoom() && channel.isWritable();
    if (wanted != channel.config().isAutoRead()) {
      channel.config().setAutoRead(wanted);
    }
  }

  /**
   * Closes the connection if its peer has stalled, and otherwise tells the peer if its requests are
   * arriving, waiting or being served. The peer could not tell those from a dead connection, and
   * would add to an overload by sending them again.
   *
   * @param periodNanos the interval of the calls. A pause of this node counts as only one period.
   * @return whether the connection still carries frames
   */
  boolean check(long periodNanos) {
    FrameDecoder decoder = channel.pipeline().get(FrameDecoder.class);
    if (decoder == null || !channel.isOpen()) {
      return false;
    }
    boolean arrived = decoder.receivedBytes() != receivedAtCheck;
    receivedAtCheck = decoder.receivedBytes();
    boolean isAwaited = decoder.isInFrame() && channel.config().isAutoRead();
    if (isAwaited) {
      admission.stillArriving();
    }
    notSendingNanos = isAwaited && !arrived ? notSendingNanos + periodNanos : 0;
    ReplyWriter.Flow flow = replies.flowSinceLastCall();
    notReadingNanos = flow == ReplyWriter.Flow.STUCK ? notReadingNanos + periodNanos : 0;

    if (hasStalled(notSendingNanos, admission.isInTheWay())) {
      close("it has stopped in the middle of a request");
    } else if (hasStalled(notReadingNanos, admission.isInTheWay())) {
      close("it is not reading its replies");
    } else if (!hasRoom()
        || reads.hasUnanswered()
        || unanswered.get() > 0
        || (arrived && (decoder.isInFrame() || flow == ReplyWriter.Flow.NONE))) {
      replies.reportProgress();
    }
    return true;
  }

  private static boolean hasStalled(long nanos, boolean isInTheWay) {
    return nanos > (isInTheWay ? CONTENDED_STALL_MAX : STALL_MAX).toNanos();
  }

  private void close(String reason) {
    LOG.warn("closing the connection from {}: {}", channel.remoteAddress(), reason);
    var unused = channel.close();
  }

  /** Netty removes the handlers of a closed channel after it has delivered the last frame. */
  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    admission.close();
    reads.close();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof MalformedFrameException || !(cause instanceof IOException)) {
      LOG.warn("closing the connection from {}: {}", channel.remoteAddress(), cause.toString());
    } else {
      LOG.debug("the connection from {} has failed: {}", channel.remoteAddress(), cause.toString());
    }
    var unused = context.close();
  }
}
