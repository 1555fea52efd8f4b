package io.rvi.bench.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.jspecify.annotations.Nullable;

/**
 * One connection through a link (a TCP proxy). It consists of two channels: one from the dialer
 * (the side that opened the connection) to the link, and one from the link to the target. The
 * second channel is opened after the first.
 */
// Futures can be ignored: a failed write closes its channel, a close cannot fail, and timers are
// never canceled.
@SuppressWarnings("FutureReturnValueIgnored")
final class Connection {
  private final Link link;
  private final Channel near;
  private @Nullable Channel far;
  private @Nullable Flow forward;
  private @Nullable Flow backward;
  private boolean abandoned;

  Connection(Link link, Channel near) {
    this.link = link;
    this.near = near;
  }

  /** Whether the link has connected to the target. */
  boolean dialed() {
    return far != null;
  }

  /** Joins the two channels after the link has connected to the target. */
  void dialed(Channel target, Transport transport) {
    far = target;
    forward = new Flow(transport, link.lane(Direction.FORWARD), near, target);
    backward = new Flow(transport, link.lane(Direction.BACKWARD), target, near);
    near.pipeline().addLast(new End(forward, backward));
    target.pipeline().addLast(new BackwardEnd(backward, forward));
    if (!near.isActive() || !target.isActive()) {
      // One side closed before the channels were joined. Nothing has been read from either yet.
      reset();
      link.forget(this);
      return;
    }
    pump();
  }

  /**
   * Forwards the bytes that are due in both directions. Call it after the link has started or
   * stopped holding back the bytes of either direction, or has changed their due times.
   */
  void pump() {
    if (forward != null && backward != null) {
      forward.pump();
      backward.pump();
    }
  }

  /** Closes both sides with a TCP reset. */
  void reset() {
    if (forward != null && backward != null) {
      forward.discard();
      backward.discard();
    }
    Flow.reset(near);
    if (far != null) {
      Flow.reset(far);
    }
  }

  /**
   * Passes nothing more in either direction, not even a close, as a firewall that has lost its
   * state would.
   */
  void abandon() {
    abandoned = true;
  }

  boolean isAbandoned() {
    return abandoned;
  }

  private void closedOneSide() {
    if (!near.isOpen() && (far == null || !far.isOpen())) {
      if (forward != null && backward != null) {
        forward.discard();
        backward.discard();
      }
      link.forget(this);
    }
  }

  /**
   * The handler for one channel. The channel is the source of the outgoing flow and the sink of the
   * incoming flow.
   */
  private class End extends ChannelInboundHandlerAdapter {
    private final Flow out;
    private final Flow in;
    private boolean failed;

    End(Flow out, Flow in) {
      this.out = out;
      this.in = in;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (abandoned) {
        ((ByteBuf) message).release();
      } else {
        out.accept((ByteBuf) message);
      }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
      out.acceptedAll();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      in.updateReading();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      if (!abandoned) {
        out.end(failed);
      }
      closedOneSide();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      // Propagate the broken connection, so that the other end sees a reset.
      failed = true;
      context.close();
    }
  }

  /**
   * The handler for the channel to the target. It counts each read as a response, so that the link
   * can be cut at a chosen response.
   */
  private final class BackwardEnd extends End {
    BackwardEnd(Flow out, Flow in) {
      super(out, in);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (link.cutsThisReply()) {
        ((ByteBuf) message).release();
      } else if (!near.isOpen() && !abandoned && link.discardsAfterClose()) {
        ((ByteBuf) message).release();
        reset();
      } else {
        super.channelRead(context, message);
      }
    }
  }
}
