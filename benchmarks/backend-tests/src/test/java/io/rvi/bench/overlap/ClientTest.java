package io.rvi.bench.overlap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.ErrorCode;
import io.rvi.api.RequestFailedException;
import io.rvi.bench.lab.Waits;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests which requests count as progress, and which failures are tolerated. */
final class ClientTest {
  private final CompletableFuture<Boolean> response = new CompletableFuture<>();
  private final Client client = new Client("producer", () -> response);

  @Test
  void shouldNotCountARequestThatWasSentBeforeTheFault() {
    long beforeNs = System.nanoTime();
    client.send();
    long faultNs = System.nanoTime() + 1;
    assertThat(client.hasSucceededSince(beforeNs)).isFalse();

    response.complete(true);
    assertThat(client.hasSucceededSince(beforeNs)).isTrue();
    assertThat(client.hasSucceededSince(faultNs)).isFalse();

    Waits.pace(faultNs);
    client.send();
    assertThat(client.hasSucceededSince(faultNs)).isTrue();
  }

  @Test
  void shouldExcuseAStorageErrorOnlyWhileADiskIsFull() {
    long beforeNs = System.nanoTime();
    response.completeExceptionally(new RequestFailedException(ErrorCode.STORAGE, "no space"));
    client.diskIsFull(true);
    client.send();
    client.requireNoUnexpectedFailure();
    assertThat(client.hasSucceededSince(beforeNs)).isFalse();

    client.diskIsFull(false);
    client.send();
    assertThatThrownBy(client::requireNoUnexpectedFailure).hasMessageContaining("no space");
  }
}
