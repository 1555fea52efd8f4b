package io.rvi.raft.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufUtil;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.buffer.UnpooledByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests properties of the frame encoding with seeded random messages, split points and corruption.
 */
@Tag("slow")
final class FrameTest {
  private static final int BODY_BYTES_MAX = 8_192;
  private static final List<Frame.Kind> KINDS = List.of(Frame.Kind.values());

  private final List<Object> frames = new ArrayList<>();
  private final List<Throwable> failures = new ArrayList<>();
  private final EmbeddedChannel channel =
      new EmbeddedChannel(
          new FrameDecoder(BODY_BYTES_MAX),
          new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object frame) {
              frames.add(frame);
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
              failures.add(cause);
            }
          });

  static IntStream seeds() {
    return IntStream.range(0, 200);
  }

  @AfterEach
  void releaseBuffers() {
    channel.finishAndReleaseAll();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldReadWhatWasWrittenHoweverTheBytesAreSplit(int seed) throws IOException {
    Random random = new Random(seed);
    List<Frame> sent = randomFrames(random);

    deliver(bytesOf(sent), random);

    assertThat(frames).isEqualTo(sent);
    assertThat(failures).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldDeliverExactlyTheFramesThatItsGateHasAdmitted(int seed) throws IOException {
    Random random = new Random(seed);
    List<Frame> sent = randomFrames(random);
    AtomicInteger permits = new AtomicInteger();
    FrameDecoder decoder = channel.pipeline().get(FrameDecoder.class);
    decoder.setGate((kind, bodyBytes, head) -> permits.getAndSet(0) > 0);

    deliver(bytesOf(sent), random);

    for (int admitted = 0; admitted < sent.size(); admitted++) {
      assertThat(frames).isEqualTo(sent.subList(0, admitted));
      assertThat(decoder.isInFrame()).isTrue();
      permits.set(1);
      FrameDecoder.resume(channel);
    }
    assertThat(frames).isEqualTo(sent);
    assertThat(decoder.isInFrame()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"0, 4096", "1, 4096", "1, 65536", "700000, 5000", "700000, 300000"})
  void shouldGatherMoreThanTheFirstPartAndDeliverOnlyAsItsGateAllows(int beyond, int readBytes)
      throws IOException {
    Frame sent = Frame.failure(1, "x".repeat(FrameDecoder.FIRST_PART_BYTES + beyond - 4));
    ByteBuffer bytes = ByteBuffer.allocate(sent.size(Integer.MAX_VALUE));
    sent.writeTo(bytes);
    AtomicInteger permits = new AtomicInteger();
    FrameDecoder decoder = new FrameDecoder(Integer.MAX_VALUE);
    decoder.setGate(
        new FrameDecoder.Gate() {
          @Override
          public boolean mayGather(Frame.Kind kind, int bodyBytes, ByteBuffer head) {
            return permits.get() > 0;
          }

          @Override
          public boolean admits(Frame.Kind kind, int bodyBytes, ByteBuffer head) {
            return permits.get() > (beyond > 0 ? 1 : 0);
          }
        });
    channel.pipeline().replace(FrameDecoder.class, "large", decoder);

    for (int at = 0; at < bytes.capacity(); at += readBytes) {
      int length = Math.min(readBytes, bytes.capacity() - at);
      channel.writeInbound(Unpooled.copiedBuffer(bytes.array(), at, length));
    }

    for (int needed = beyond > 0 ? 2 : 1; permits.getAndIncrement() < needed; ) {
      assertThat(frames).isEmpty();
      FrameDecoder.resume(channel);
    }
    assertThat(frames).containsExactly(sent);
    assertThat(decoder.isInFrame()).isFalse();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldKeepEarlierFramesAndFailAtMostOnceAfterAnyDamage(int seed) throws IOException {
    Random random = new Random(seed);
    List<Frame> intact = randomFrames(random);
    byte[] damaged = bytesOf(randomFrames(random));
    int range = random.nextBoolean() ? Frame.HEADER_BYTES : damaged.length;
    damaged[random.nextInt(range)] ^= (byte) (1 + random.nextInt(255));

    deliver(bytesOf(intact), random);
    deliver(damaged, random);

    assertThat(frames).startsWith(intact.toArray());
    assertThat(failures).hasSizeLessThan(2).allMatch(MalformedFrameException.class::isInstance);
  }

  @ParameterizedTest
  @CsvSource({
    "71010200000000000000070000000000, not a frame",
    "72010200000000000000070000000000, version 1",
    "72021000000000000000070000000000, unknown kind 16",
    "720202000000000000000700002001, 8193 bytes",
    "7202020000000000000007ffffffff, 4294967295 bytes",
    "72020400000000000000070000000107, body of APPEND is invalid",
    "000012040000000000, not a frame"
  })
  void shouldNameWhatIsWrongAndReadNothingAfterIt(String hex, String problem) throws IOException {
    Random random = new Random(1);

    deliver(HexFormat.of().parseHex(hex), random);
    deliver(bytesOf(randomFrames(random)), random);

    assertThat(frames).isEmpty();
    assertThat(failures).singleElement().asString().contains(problem);
  }

  @Test
  void shouldKeepVersion2OfTheFormat() throws IOException {
    assertThat(HexFormat.of().formatHex(bytesOf(List.of(Frame.failure(7, "no")))))
        .isEqualTo("720200" + "0000000000000007" + "00000004" + "0a026e6f");
    assertThat(HexFormat.of().formatHex(bytesOf(List.of(Frame.PROGRESS))))
        .isEqualTo("720201" + "ffffffffffffffff" + "00000000");
    assertThat(IntStream.range(0, 16).mapToObj(Frame.Kind::of).map(String::valueOf))
        .containsExactly(
            ("FAILURE PING_REPLY PING APPEND_REPLY APPEND VOTE_REPLY VOTE TAKE_OVER_REPLY TAKE_OVER"
                    + " SNAPSHOT_REPLY SNAPSHOT CLIENT_REPLY CLIENT SET_VOTERS LIST_GROUPS_REPLY"
                    + " LIST_GROUPS")
                .split(" "));
  }

  @Test
  void shouldNotWriteAFrameThatTheReceiverWouldRefuse() {
    List<Frame> large = List.of(Frame.failure(1, "x".repeat(BODY_BYTES_MAX)));
    assertThatThrownBy(() -> bytesOf(large)).hasMessageContaining("exceeds the limit of 8192");
  }

  /**
   * Creates random frames. Each message's random content is stored in an unknown field, which
   * Protobuf preserves.
   */
  private static List<Frame> randomFrames(Random random) throws IOException {
    List<Frame> made = new ArrayList<>();
    for (int left = 1 + random.nextInt(8); left > 0; left--) {
      Frame.Kind kind = KINDS.get(random.nextInt(KINDS.size()));
      byte[] content = new byte[random.nextInt(BODY_BYTES_MAX - 8)];
      random.nextBytes(content);
      var field =
          UnknownFieldSet.Field.newBuilder().addLengthDelimited(ByteString.copyFrom(content));
      ByteString body =
          random.nextInt(4) == 0
              ? ByteString.EMPTY
              : UnknownFieldSet.newBuilder().addField(999, field.build()).build().toByteString();
      made.add(new Frame(kind, random.nextLong(), kind.parser().parseFrom(body)));
    }
    return made;
  }

  private static byte[] bytesOf(List<Frame> frames) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (Frame frame : frames) {
      ByteBuf encoded = frame.encode(UnpooledByteBufAllocator.DEFAULT, BODY_BYTES_MAX);
      out.write(ByteBufUtil.getBytes(encoded));
      assertThat(encoded.release()).isTrue();
    }
    return out.toByteArray();
  }

  private void deliver(byte[] bytes, Random random) {
    for (int at = 0; at < bytes.length; ) {
      int length = Math.min(bytes.length - at, 1 + random.nextInt(1 << random.nextInt(15)));
      channel.writeInbound(Unpooled.copiedBuffer(bytes, at, length));
      at += length;
    }
  }
}
