package io.rvi.bench.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.rvi.bench.lab.Waits;
import io.rvi.contract.FreePorts;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class LinkTest {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** How long a test waits to check that no bytes pass through a link that is cut. */
  private static final int SILENCE_MS = 200;

  /** A rate at which even the first read of {@link #BACKLOG_BYTES} outlasts any test. */
  private static final LinkShape CRAWLING = new LinkShape(Delay.NONE, 1);

  private static final int BACKLOG_BYTES = 50_000;

  private EchoServer echo;
  private Network network;
  private Link link;

  @BeforeEach
  void open() throws Exception {
    echo = new EchoServer();
    network = new Network(7);
    link = network.link("a -> b", FreePorts.next(), echo.endpoint());
  }

  @AfterEach
  void close() throws Exception {
    network.close();
    echo.close();
  }

  @Test
  void shouldDelayBytesWithItsOwnTimerWithoutEpoll() throws Exception {
    var loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    var timer = new ScheduledThreadPoolExecutor(1);
    Transport nio =
        new Transport(loops.next(), NioServerSocketChannel.class, NioSocketChannel.class, timer, 0);
    try (Link portable =
        new Link("a -> b", FreePorts.next(), echo.endpoint(), nio, new SplittableRandom(1))) {
      link = portable;
      link.open();
      link.shape(Direction.FORWARD, LinkShape.delayed(Delay.parse("uniform(20ms, 30ms)")));

      assertThatEchoIsWhole(1 << 20);
      await(() -> timer.getCompletedTaskCount() > 0);
    } finally {
      loops.shutdownGracefully(0, 5, TimeUnit.SECONDS).sync();
      timer.shutdownNow();
    }
  }

  @Test
  void shouldPassAllBytesInOrderBothWays() throws Exception {
    assertThatEchoIsWhole(4 << 20);
    assertThat(passed(Direction.FORWARD)).isEqualTo(4 << 20);
    assertThat(passed(Direction.BACKWARD)).isEqualTo(4 << 20);
  }

  @Test
  void shouldKeepOrderUnderARandomDelay() throws Exception {
    for (Direction direction : Direction.values()) {
      link.shape(
          direction, LinkShape.delayed(new Delay.Uniform(0, Duration.ofMillis(3).toNanos())));
    }
    assertThatEchoIsWhole(1 << 20);
    assertThat(link.state().direction(Direction.FORWARD).delayedBytes()).isPositive();
  }

  @Test
  void shouldHoldBytesBackWhileSilentAndDeliverThemAfterTheHeal() throws Exception {
    try (Socket socket = dial()) {
      roundTrip(socket, 1);

      // when one direction is silent
      link.silence(Direction.FORWARD);
      socket.getOutputStream().write(new byte[] {2, 3});

      // then nothing passes in that direction
      assertThatNothingComes(socket);
      assertThat(echo.receivedBytes()).isEqualTo(1);
      assertThat(passed(Direction.FORWARD)).isEqualTo(1);

      // and everything is delivered after healing
      link.heal();
      assertThat(socket.getInputStream().readNBytes(2)).containsExactly(2, 3);
    }
  }

  @Test
  void shouldLetRequestsThroughWhenOnlyRepliesAreCut() throws Exception {
    try (Socket socket = dial()) {
      roundTrip(socket, 1);

      link.silence(Direction.BACKWARD);
      socket.getOutputStream().write(2);

      await(() -> echo.receivedBytes() == 2);
      assertThatNothingComes(socket);
      link.heal();
      assertThat(socket.getInputStream().read()).isEqualTo(2);
    }
  }

  @Test
  void shouldLetAConnectionMadeInSilenceHearNothingUntilTheHeal() throws Exception {
    link.silence(Direction.BACKWARD);
    try (Socket socket = dial()) {
      socket.getOutputStream().write(5);
      assertThatNothingComes(socket);
      assertThat(echo.receivedBytes()).isZero();

      link.heal();
      assertThat(socket.getInputStream().read()).isEqualTo(5);
    }
  }

  @Test
  void shouldNotTellOfAnEndWhileSilent() throws Exception {
    Socket socket = dial();
    roundTrip(socket, 1);
    link.silence(Direction.FORWARD);

    socket.close();

    assertThat(link.state().connections()).isEqualTo(1);
    link.heal();
    await(() -> link.state().connections() == 0);
  }

  @Test
  void shouldResetConnectionsAndRefuseNewOnesUntilTheHeal() throws Exception {
    try (Socket socket = dial()) {
      roundTrip(socket, 1);

      link.refuse();

      assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(IOException.class);
      assertThatThrownBy(this::dial).isInstanceOf(ConnectException.class);
      assertThat(link.state().accepting()).isFalse();
    }
    link.heal();
    try (Socket socket = dial()) {
      roundTrip(socket, 2);
    }
  }

  @Test
  void shouldRefuseWhileTheTargetIsDownAlsoAcrossAHeal() throws Exception {
    link.targetDown(true);
    link.heal();
    assertThatThrownBy(this::dial).isInstanceOf(ConnectException.class);

    link.targetDown(false);
    try (Socket socket = dial()) {
      roundTrip(socket, 1);
    }
  }

  @Test
  void shouldResetADialerWhoseTargetDoesNotListen() throws Exception {
    echo.close();

    // The reset may arrive while the client is still setting up its socket.
    assertThatThrownBy(
            () -> {
              try (Socket socket = dial()) {
                if (socket.getInputStream().read() < 0) {
                  throw new IOException("closed");
                }
              }
            })
        .isInstanceOf(IOException.class)
        .isNotInstanceOf(SocketTimeoutException.class);
  }

  @Test
  void shouldCutOnTheNthReplyAfterTheTargetActed() throws Exception {
    try (Socket socket = dial()) {
      link.cutOnReply(3, CutStyle.RESET);
      roundTrip(socket, 1);
      roundTrip(socket, 2);

      socket.getOutputStream().write(3);

      assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(IOException.class);
      assertThat(echo.receivedBytes()).isEqualTo(3);
      assertThat(passed(Direction.BACKWARD)).isEqualTo(2);
    }
  }

  @Test
  void shouldHoldTheNthReplyBackWhenCutBySilence() throws Exception {
    try (Socket socket = dial()) {
      link.cutOnReply(1, CutStyle.SILENCE);
      socket.getOutputStream().write(1);
      assertThatNothingComes(socket);

      link.heal();
      assertThat(socket.getInputStream().read()).isEqualTo(1);
    }
  }

  @Test
  void shouldNotCarryFasterThanItsBandwidth() throws Exception {
    link.shape(Direction.FORWARD, new LinkShape(Delay.NONE, 200_000));
    long startNs = System.nanoTime();

    assertThatEchoIsWhole(100_000);

    // Assert only a lower bound, which holds however busy the host is: the transfer takes at least
    // half a second.
    assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isGreaterThan(Duration.ofMillis(490));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 10_000_000})
  void shouldSpeedUpQueuedBytesWhenTheLimitIsLiftedOrRaised(long bytesPerSecond) throws Exception {
    link.shape(Direction.FORWARD, CRAWLING);
    try (Socket first = dial();
        Socket second = dial()) {
      byte[] sentFirst = queueBacklog(first, 1);
      byte[] sentSecond = queueBacklog(second, 2);

      link.shape(Direction.FORWARD, new LinkShape(Delay.NONE, bytesPerSecond));
      first.getOutputStream().write(7);

      assertThat(first.getInputStream().readNBytes(BACKLOG_BYTES)).isEqualTo(sentFirst);
      assertThat(first.getInputStream().read()).isEqualTo(7);
      assertThat(second.getInputStream().readNBytes(BACKLOG_BYTES)).isEqualTo(sentSecond);
    }
  }

  @Test
  void shouldKeepQueuedBytesBackWhenTheLimitIsLiftedDuringACut() throws Exception {
    link.shape(Direction.FORWARD, CRAWLING);
    try (Socket socket = dial()) {
      byte[] sent = queueBacklog(socket, 1);
      link.silence(Direction.FORWARD);

      link.shape(Direction.FORWARD, LinkShape.PLAIN);

      assertThat(passed(Direction.FORWARD)).isZero();
      link.heal();
      assertThat(socket.getInputStream().readNBytes(BACKLOG_BYTES)).isEqualTo(sent);
    }
  }

  @Test
  void shouldSpendNoBandwidthOnTheBytesOfAResetConnection() throws Exception {
    link.shape(Direction.FORWARD, CRAWLING);
    try (Socket socket = dial()) {
      var unused = queueBacklog(socket, 1);
      link.refuse();
    }
    link.heal();

    try (Socket socket = dial()) {
      roundTrip(socket, 1);
    }
  }

  @Test
  void shouldDelayAtLeastAsLongAsAsked() throws Exception {
    link.shape(Direction.BACKWARD, LinkShape.delayed(new Delay.Constant(20_000_000)));
    try (Socket socket = dial()) {
      long startNs = System.nanoTime();
      roundTrip(socket, 1);
      assertThat(System.nanoTime() - startNs).isGreaterThanOrEqualTo(20_000_000);
    }
  }

  @Test
  void shouldFreeItsPortWhenClosed() throws Exception {
    Endpoint listen = link.listen();
    assertThatThrownBy(() -> network.link("again", listen, echo.endpoint()))
        .isInstanceOf(StartException.class)
        .hasMessageContaining(listen.toString());

    link.close();

    network.link("again", listen, echo.endpoint());
    try (Socket socket = EchoServer.dial(listen)) {
      roundTrip(socket, 1);
    }
  }

  private void assertThatEchoIsWhole(int bytes) throws Exception {
    byte[] sent = new byte[bytes];
    new Random(11).nextBytes(sent);
    try (Socket socket = dial()) {
      CompletableFuture<Void> writer =
          CompletableFuture.runAsync(
              () -> {
                try {
                  socket.getOutputStream().write(sent);
                } catch (IOException e) {
                  throw new IllegalStateException(e);
                }
              });
      byte[] received = socket.getInputStream().readNBytes(bytes);
      writer.join();
      assertThat(received).isEqualTo(sent);
    }
  }

  /** Sends seeded random bytes, and returns them once the link has queued them all. */
  private byte[] queueBacklog(Socket socket, long seed) throws Exception {
    byte[] sent = new byte[BACKLOG_BYTES];
    new Random(seed).nextBytes(sent);
    long expected = held(Direction.FORWARD) + sent.length;
    socket.getOutputStream().write(sent);
    await(() -> held(Direction.FORWARD) == expected);
    return sent;
  }

  private long held(Direction direction) {
    return link.state().direction(direction).heldBytes();
  }

  private Socket dial() throws IOException {
    Socket socket = EchoServer.dial(link.listen());
    socket.setSoTimeout((int) PATIENCE.toMillis());
    return socket;
  }

  private static void roundTrip(Socket socket, int value) throws IOException {
    socket.getOutputStream().write(value);
    assertThat(socket.getInputStream().read()).isEqualTo(value);
  }

  private static void assertThatNothingComes(Socket socket) throws IOException {
    socket.setSoTimeout(SILENCE_MS);
    assertThatThrownBy(() -> socket.getInputStream().read())
        .isInstanceOf(SocketTimeoutException.class);
    socket.setSoTimeout((int) PATIENCE.toMillis());
  }

  private long passed(Direction direction) {
    return link.state().direction(direction).passedBytes();
  }

  private static void await(BooleanSupplier condition) throws Exception {
    Waits.until("the link's state", condition::getAsBoolean);
  }
}
