package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.management.UnixOperatingSystemMXBean;
import io.rvi.api.Appended;
import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repeatedly creates and closes clusters in one JVM, as tests and benchmarks do. */
@Tag("nightly")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class CreateCloseCyclesTest {
  private static final int WARM_CYCLES = 20;
  private static final int CYCLES = 200;
  private static final int APPENDS = 100;

  /**
   * The allowed growth factor from the first sample to the last. The samples are 180 cycles apart,
   * so leaking one object per cycle would add 180 objects.
   */
  private static final double GROWTH_MAX = 1.05;

  /** The tolerated growth of a count: one object per ten cycles. */
  private static final int COUNT_NOISE = 18;

  private static final long BYTES_NOISE = 8L << 20;
  private static final int SETTLE_COLLECTIONS = 3;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft"})
  void shouldNeedNoMoreAfterTwoHundredCyclesThanAfterTwenty(String backend) throws Exception {
    assumeThat(ManagementFactory.getOperatingSystemMXBean())
        .isInstanceOf(UnixOperatingSystemMXBean.class);
    Sample early = null;
    try (Lab lab = Lab.open(directory)) {
      for (int cycle = 1; cycle <= CYCLES; cycle++) {
        useAndClose(lab, backend);
        early = cycle == WARM_CYCLES ? Sample.now() : early;
      }
    }
    Sample late = Sample.now();

    Objects.requireNonNull(early);
    String both = "after " + WARM_CYCLES + ": " + early + ", after " + CYCLES + ": " + late;
    assertThat(late.threads()).as(both).isLessThanOrEqualTo(most(early.threads(), COUNT_NOISE));
    assertThat(late.files()).as(both).isLessThanOrEqualTo(most(early.files(), COUNT_NOISE));
    assertThat(late.beans()).as(both).isLessThanOrEqualTo(most(early.beans(), COUNT_NOISE));
    assertThat(late.direct()).as(both).isLessThanOrEqualTo(most(early.direct(), BYTES_NOISE));
    assertThat(late.heap()).as(both).isLessThanOrEqualTo(most(early.heap(), BYTES_NOISE));
  }

  private static long most(long early, long noise) {
    return Math.max((long) (early * GROWTH_MAX), early + noise);
  }

  private static void useAndClose(Lab lab, String backend) throws Exception {
    try (Cluster cluster = lab.start(ClusterSpec.of(backend, 3, Topology.EMBEDDED))) {
      LogClient client = cluster.connect("client", Map.of("request.deadline", "60s"));
      client.createTopic("t", 1, 3).get(60, TimeUnit.SECONDS);
      ReplicatedLog log = client.open("t", 0);
      List<CompletableFuture<Appended>> appends = new ArrayList<>();
      for (int i = 0; i < APPENDS; i++) {
        appends.add(log.append(new byte[100]));
      }
      for (CompletableFuture<Appended> append : appends) {
        assertThat(append.get(60, TimeUnit.SECONDS).offset()).isNotNegative();
      }
    }
  }

  /**
   * The resources that this JVM holds.
   *
   * @param threads live threads
   * @param files open file descriptors
   * @param beans registered MBeans, such as metrics
   * @param direct bytes of direct buffers
   * @param heap bytes in use after garbage collections
   */
  private record Sample(long threads, long files, long beans, long direct, long heap) {
    static Sample now() {
      for (int i = 0; i < SETTLE_COLLECTIONS; i++) {
        ManagementFactory.getMemoryMXBean().gc();
      }
      UnixOperatingSystemMXBean system =
          (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
      long direct =
          ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
              .filter(pool -> pool.getName().equals("direct"))
              .mapToLong(BufferPoolMXBean::getMemoryUsed)
              .sum();
      return new Sample(
          ManagementFactory.getThreadMXBean().getThreadCount(),
          system.getOpenFileDescriptorCount(),
          ManagementFactory.getPlatformMBeanServer().getMBeanCount(),
          direct,
          ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }
  }
}
