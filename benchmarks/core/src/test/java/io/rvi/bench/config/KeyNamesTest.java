package io.rvi.bench.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the two spellings by which a key is looked up. */
final class KeyNamesTest {
  @ParameterizedTest
  @CsvSource({
    "recordBytes, RVI_RECORD_BYTES",
    "isr.min.insync.replicas, RVI_ISR_MIN_INSYNC_REPLICAS",
    "p99Max, RVI_P99_MAX",
    "linkRTT, RVI_LINK_RTT",
    "raft.Server-id, RVI_RAFT_SERVER_ID",
    "caféAu, RVI_CAF_AU"
  })
  void shouldNameTheVariableOfAKey(String key, String variable) {
    assertThat(KeyNames.variable(key)).isEqualTo(variable);
  }

  @ParameterizedTest
  @CsvSource({
    "recordBytes, recordbytes",
    "RVI_RECORD_BYTES, recordbytes",
    "Record-bytes. max, recordbytesmax",
    "rvi_seed, rviseed",
    "RVI_RVI_SEED, rviseed",
    "CAFÉ, café",
    "'', ''"
  })
  void shouldIgnoreCaseSeparatorsAndOnePrefix(String key, String folded) {
    assertThat(KeyNames.fold(key)).isEqualTo(folded);
  }
}
