package io.rvi.isr.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests peers that stall in a handshake, in the middle of a frame, or in reading. */
class StalledPeerTest {
  private static final int FRAME_BYTES_MAX = 1 << 20;
  private static final int PIECE_BYTES = 100;

  /** Creates a server channel whose clock advances only when the test advances it. */
  private static EmbeddedChannel serve() {
    EmbeddedChannel channel =
        new EmbeddedChannel(
            new ConnectionHandler(
                new Transport.ListenGreeting("c", 1),
                FRAME_BYTES_MAX,
                (connection, correlation, request, payload) -> {},
                new InboundFrames(FRAME_BYTES_MAX),
                new OutboundRecords(FRAME_BYTES_MAX)));
    channel.freezeTime();
    return channel;
  }

  private static void pass(EmbeddedChannel channel) {
    channel.advanceTimeBy(ConnectionLimits.STALL_NANOS_MAX, TimeUnit.NANOSECONDS);
    channel.runPendingTasks();
    channel.runScheduledPendingTasks();
  }

  private static ByteBuf hello() {
    return frame(new SessionMessage.Hello("c", 0, "client"), 0);
  }

  private static ByteBuf frame(Message message, int payloadBytes) {
    return Unpooled.wrappedBuffer(FrameTest.bytes(message, new byte[payloadBytes]));
  }

  @Test
  void shouldEndAConnectionThatNeverGreets() {
    EmbeddedChannel channel = serve();

    pass(channel);
    channel.writeInbound(hello().readSlice(3));
    pass(channel);

    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void shouldKeepAGuestThatIsIdle() {
    EmbeddedChannel channel = serve();
    channel.writeInbound(hello());

    for (int i = 0; i < 5; i++) {
      pass(channel);
    }

    assertThat(channel.isOpen()).isTrue();
  }

  @Test
  void shouldEndAConnectionThatStopsWithinAFrame() {
    EmbeddedChannel channel = serve();
    channel.writeInbound(hello());
    channel.writeInbound(frame(new SessionMessage.Ping(), 50_000).readSlice(PIECE_BYTES));

    pass(channel);
    assertThat(channel.isOpen()).isTrue();
    pass(channel);

    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void shouldEndAConnectionThatDoesNotReadWhatWaitsForIt() {
    EmbeddedChannel channel = serve();
    channel.writeInbound(hello());
    var unused = channel.write(Unpooled.wrappedBuffer(new byte[PIECE_BYTES])); // Never flushed.

    pass(channel);
    assertThat(channel.isOpen()).isTrue();
    pass(channel);

    assertThat(channel.isOpen()).isFalse();
  }

  /** Sends one piece per stall check interval, for as long as the connection is open. */
  private static void trickle(EmbeddedChannel channel, ByteBuf bytes, int pieceBytes) {
    while (bytes.isReadable() && channel.isOpen()) {
      channel.writeInbound(bytes.readRetainedSlice(Math.min(pieceBytes, bytes.readableBytes())));
      pass(channel);
    }
  }

  @Test
  void shouldKeepAConnectionWhoseFrameIsSlowButComes() {
    EmbeddedChannel channel = serve();
    channel.writeInbound(hello());

    trickle(channel, frame(new SessionMessage.Ping(), 4 * PIECE_BYTES), PIECE_BYTES);

    assertThat(channel.isOpen()).isTrue();
  }

  @Test
  void shouldKeepAConnectionThatIsAlwaysAmidAnotherFrame() {
    EmbeddedChannel channel = serve();
    channel.writeInbound(hello());
    ByteBuf frames = Unpooled.buffer();
    for (int i = 0; i < 4 * ConnectionLimits.FRAME_STALLS_MAX; i++) {
      frames.writeBytes(frame(new SessionMessage.Ping(), 2 * PIECE_BYTES));
    }
    int frameBytes = frames.readableBytes() / (4 * ConnectionLimits.FRAME_STALLS_MAX);

    trickle(channel, frames.readSlice(PIECE_BYTES), PIECE_BYTES);
    trickle(channel, frames, frameBytes);

    assertThat(channel.isOpen()).isTrue();
  }

  @Test
  void shouldEndAConnectionWhoseFrameTakesForEver() {
    EmbeddedChannel channel = serve();
    channel.writeInbound(hello());

    trickle(channel, frame(new SessionMessage.Ping(), 1_000), 1);

    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void shouldKeepANodeWhoseFrameKeepsArriving() {
    EmbeddedChannel channel = serve();
    channel.writeInbound(frame(new SessionMessage.Hello("c", 2, "node 2"), 0));

    trickle(channel, frame(new SessionMessage.Ping(), 1_000), 10);

    assertThat(channel.isOpen()).isTrue();
  }

  @Test
  void shouldKeepAConnectionWhoseSocketIsFullWhileThePeerReportsProgress() {
    EmbeddedChannel channel = serve();
    channel.writeInbound(hello());
    var unused = channel.write(Unpooled.wrappedBuffer(new byte[PIECE_BYTES])); // Never flushed.

    for (int i = 0; i < 3; i++) {
      channel.writeInbound(Frame.encode(channel.alloc(), 0, new SessionMessage.Done(), null));
      pass(channel);
    }
    assertThat(channel.isOpen()).isTrue();

    pass(channel);
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void shouldRefuseRecordsBeforeItWouldDisconnectAFollowerForThem() {
    EmbeddedChannel channel = new EmbeddedChannel();
    Connection follower = new Connection(channel, 2, "node 2", new OutboundRecords(8L << 30));
    ByteBuf records = Unpooled.wrappedBuffer(new byte[FRAME_BYTES_MAX]);
    // Writes are held back, as on a full socket.
    channel
        .pipeline()
        .addFirst(
            new ChannelOutboundHandlerAdapter() {
              @Override
              public void flush(ChannelHandlerContext context) {}
            });

    int partitions = 0;
    while (partitions < 1_000 && follower.hasRoom(FRAME_BYTES_MAX)) {
      follower.reply(++partitions, new SessionMessage.Done(), records.retainedDuplicate());
      channel.runPendingTasks();
    }

    assertThat(partitions).isGreaterThan(1);
    assertThat(follower.isOpen()).isTrue();
    channel.pipeline().removeFirst();
    channel.flush();
    channel.finishAndReleaseAll();
  }

  @Test
  void shouldRefuseUnfinishedFramesOfClientsOnceTheyFillTheirRoom() throws Exception {
    // given a client that has sent most of a long frame
    InboundFrames room = new InboundFrames(300_000);
    FrameReader first = reader(room, true);
    first.read(frame(new SessionMessage.Ping(), 900_000).readSlice(250_000));

    // when a second client and a node start sending long frames, then only the second client is
    // rejected
    ByteBuf beginning = frame(new SessionMessage.Ping(), 900_000).readSlice(200_000);
    assertThatThrownBy(() -> reader(room, true).read(beginning.duplicate()))
        .isInstanceOf(WireFormatException.class)
        .hasMessageContaining("fill the receive memory");
    assertThatCode(() -> reader(room, false).read(beginning.duplicate()))
        .doesNotThrowAnyException();

    // and when the first client is gone, then a frame may exceed the whole memory budget if it is
    // the only one
    first.close();
    assertThatCode(
            () ->
                reader(room, true)
                    .read(frame(new SessionMessage.Ping(), 900_000).readSlice(400_000)))
        .doesNotThrowAnyException();
  }

  private static FrameReader reader(InboundFrames room, boolean client) {
    FrameReader.Sink sink =
        new FrameReader.Sink() {
          @Override
          public void accept(Frame frame) {}

          @Override
          public boolean open() {
            return true;
          }
        };
    FrameReader reader = new FrameReader(PooledByteBufAllocator.DEFAULT, sink, room);
    reader.greeted(FRAME_BYTES_MAX, client);
    return reader;
  }
}
