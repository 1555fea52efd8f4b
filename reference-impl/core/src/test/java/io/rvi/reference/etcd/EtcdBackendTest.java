package io.rvi.reference.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.within;

import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests locating the etcd server and deriving its timers. */
final class EtcdBackendTest {
  private final EtcdBackend backend = new EtcdBackend();

  @TempDir Path directory;

  @Test
  void shouldSayHowToInstallAMissingServer() {
    Settings settings = settings("executable", directory.resolve("absent").toString());

    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> backend.install(settings))
        .matches(refusal -> refusal.kind() == StartException.Kind.MACHINE)
        .withMessageContainingAll("absent", "apt-get install etcd-server", "etcd.executable");
  }

  @Test
  void shouldSkipEntriesOfThePathThatAreNotPrograms() throws Exception {
    Path first = Files.createDirectories(directory.resolve("first/etcd")).getParent();
    Path program = program("etcd Version: 3.6.0-rc.1");

    assertThat(EtcdExecutable.find("etcd", Map.of("PATH", first + File.pathSeparator + directory)))
        .isEqualTo(program);
    assertThat(EtcdExecutable.version(program)).isEqualTo("3.6.0-rc.1");
  }

  @ParameterizedTest
  @CsvSource({"etcd Version: 3.4.9, 3.4.16 or later", "something else, names no etcd version"})
  void shouldRefuseAnOldOrForeignProgram(String output, String complaint) throws Exception {
    Path program = program(output);

    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> EtcdExecutable.version(program))
        .withMessageContaining(complaint);
  }

  @Test
  void shouldFindAProgramBelowTheHomeDirectory() throws Exception {
    Path program = program("etcd Version: 3.6.0");

    assertThat(EtcdExecutable.find("~/etcd", Map.of("HOME", directory.toString())))
        .isEqualTo(program);
  }

  @Test
  void shouldRefuseVariablesThatTuneTheRuntime() {
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> EtcdExecutable.requireNeutral(Map.of("GOMAXPROCS", "1")))
        .withMessageContaining("GOMAXPROCS");
  }

  /**
   * Simulates etcd's election timer, which expires after a random 10 to 19 ticks. The first tick
   * comes at a random time within one interval.
   */
  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5, 7})
  void shouldDetectAFailureAfterTheRequestedMean(int nodes) {
    long tickMs = EtcdBackend.heartbeatMs(Settings.defaults(), nodes);
    Random random = new Random(1);
    double sumMs = 0;
    for (int trial = 0; trial < 10_000; trial++) {
      double first = Double.MAX_VALUE;
      for (int follower = 1; follower < nodes; follower++) {
        first = Math.min(first, 10 + random.nextInt(10) - random.nextDouble());
      }
      sumMs += first * tickMs;
    }

    assertThat(sumMs / 10_000).isCloseTo(600, within(10.0));
  }

  @Test
  void shouldRefuseADetectionTimeThatEtcdWouldReject() {
    assertThatExceptionOfType(SettingException.class)
        .isThrownBy(() -> backend.effective(settings("failureDetection", "2min"), 3))
        .withMessageContaining("failureDetection");
  }

  private Settings settings(String key, String text) {
    return Settings.resolve(backend.settings(), Map.of(key, text));
  }

  private Path program(String output) throws IOException {
    Path file = Files.writeString(directory.resolve("etcd"), "#!/bin/sh\necho '" + output + "'\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
