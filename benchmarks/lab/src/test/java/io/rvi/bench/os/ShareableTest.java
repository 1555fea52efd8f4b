package io.rvi.bench.os;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which JVM flags and profiler options are stored. */
final class ShareableTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "-Xmx1g",
        "-Xint",
        "-ea",
        "-Xshare:off",
        "-Xlog:gc",
        "-XX:+UseZGC",
        "-XX:-TieredCompilation",
        "-XX:MaxDirectMemorySize=512m",
        "-XX:CompileThresholdScaling=0.25",
        "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
        "-Dio.netty.allocator.type=unpooled",
        "-Djdk.nio.maxCachedBufferSize=262144"
      })
  void shouldKeepAFlagThatTunesTheJvm(String flag) {
    assertThat(Shareable.jvmFlag(flag)).isEqualTo(flag);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -Dhttps.proxyHost=proxy.corp            | -Dhttps.proxyHost=<hidden>
          -Dpin=1234                              | -Dpin=<hidden>
          -Djava.naming.security.credentials=1234 | -Djava.naming.security.credentials=<hidden>
          -Djava.rmi.server.hostname=10.1.2.3     | -Djava.rmi.server.hostname=<hidden>
          -Djava.io.tmpdir=ann                    | -Djava.io.tmpdir=<hidden>
          -javaagent:apm.jar=key=1234             | -javaagent:<hidden>
          -Xbootclasspath/a:ann.jar               | -Xbootclasspath<hidden>
          -XX:OnError=mail ann                    | -XX:OnError=<hidden>
          -Xlog:gc:file=ann.log                   | -Xlog:<hidden>
          @ann.options                            | <hidden>
          """)
  void shouldKeepOnlyTheNameOfAnyOtherFlag(String flag, String stored) {
    assertThat(Shareable.jvmFlag(flag)).isEqualTo(stored);
  }

  @Test
  void shouldKeepOnlyThePlainOptionsOfAProfiler() {
    assertThat(Shareable.profilerOptions("event=cpu;interval=1000;libPath=ann/a.so;threads"))
        .isEqualTo("event=cpu;interval=1000;libPath=<hidden>;threads");
  }
}
