package io.rvi.bench.host;

import io.rvi.bench.link.Direction;
import io.rvi.bench.os.Commands;
import io.rvi.bench.os.LabException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Drops packets on the ports of link proxies, using a dedicated nftables table.
 *
 * <p>The rules match only the proxies' address and the ports that rvi has reserved, so SSH is never
 * affected. A watchdog deletes the table if this JVM dies, and entries expire unless they are
 * renewed.
 */
public final class Firewall implements AutoCloseable {
  private static final int EXPIRY_S = 10;
  private static final int RENEWAL_S = 3;
  private static final int APPLY_MAX_S = 60;
  private static final int PROBE_MS = 2;
  private static final Pattern PACKETS = Pattern.compile("packets (\\d+)");

  private final InetAddress address;
  private final boolean needsSudo = !Commands.run("id", "-u").strip().equals("0");
  private final String table = "ip rvi_" + Long.toHexString(new SplittableRandom().nextLong());
  private final Runnable releaseWatchdog;
  private final Set<Drop> wanted = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor();

  // Written only by the worker, which applies all pending changes in one transaction.
  private volatile Set<Drop> applied = Set.of();
  private volatile @Nullable RuntimeException failure;

  private record Drop(int port, Direction direction) {}

  /**
   * Creates the table, which drops nothing yet.
   *
   * @throws LabException if nft or sudo refuses
   */
  public Firewall(InetAddress address) throws IOException {
    this.address = address;
    releaseWatchdog = Watchdog.atExit(command("delete table " + table));
    nft(
        """
        add table $T
        add counter $T dropped
        add set $T requests { type inet_service; flags timeout; }
        add set $T replies { type inet_service; flags timeout; }
        add chain $T incoming { type filter hook input priority 0; policy accept; }
        add chain $T outgoing { type filter hook output priority 0; policy accept; }
        add rule $T incoming ip daddr $A tcp dport @requests counter name dropped drop
        add rule $T outgoing ip saddr $A tcp sport @replies counter name dropped drop
        """
            .replace("$T", table)
            .replace("$A", address.getHostAddress()));
    var unused =
        worker.scheduleWithFixedDelay(() -> apply(true), RENEWAL_S, RENEWAL_S, TimeUnit.SECONDS);
  }

  void drop(int port, Direction direction) {
    if (wanted.add(new Drop(port, direction))) {
      worker.execute(() -> apply(false));
    }
  }

  void allow(int port) {
    if (wanted.removeIf(drop -> drop.port() == port)) {
      worker.execute(() -> apply(false));
    }
  }

  /**
   * Waits until the kernel has applied all earlier changes. Throws if a change failed or had no
   * effect.
   */
  void awaitApplied() {
    if (!applied.equals(wanted)) {
      CompletableFuture.runAsync(() -> apply(false), worker)
          .orTimeout(APPLY_MAX_S, TimeUnit.SECONDS)
          .join();
    }
    RuntimeException failed = failure;
    if (failed != null) {
      throw new LabException("a cut by nftables failed: " + failed.getMessage(), failed);
    }
  }

  /**
   * Clears a recorded failure, so that it does not affect the next cluster. Does nothing while any
   * port is still meant to drop packets.
   */
  void reset() {
    CompletableFuture.runAsync(this::recover, worker)
        .orTimeout(APPLY_MAX_S, TimeUnit.SECONDS)
        .join();
  }

  private void recover() {
    if (failure != null && wanted.isEmpty()) {
      failure = null;
      // Empty the kernel's sets, because a failed change may have left entries there that are not
      // tracked in the applied set.
      write(Set.of());
    }
  }

  private void apply(boolean renew) {
    Set<Drop> next = Set.copyOf(wanted);
    if (!next.equals(applied) || (renew && !next.isEmpty())) {
      write(next);
    }
  }

  private void write(Set<Drop> next) {
    try {
      String before = nft("list counter " + table + " dropped");
      nft(fill("requests", next, Direction.FORWARD) + fill("replies", next, Direction.BACKWARD));
      List<Integer> added =
          next.stream().filter(drop -> !applied.contains(drop)).map(Drop::port).distinct().toList();
      if (!added.isEmpty()) {
        added.forEach(this::probe);
        if (packets(nft("list counter " + table + " dropped")) <= packets(before)) {
          throw new LabException("no packet was dropped");
        }
      }
      applied = next;
    } catch (RuntimeException e) {
      failure = e;
    }
  }

  private String fill(String set, Set<Drop> drops, Direction direction) {
    String name = table + " " + set;
    return drops.stream()
        .filter(drop -> drop.direction() == direction)
        .map(drop -> "add element " + name + " { " + drop.port() + " timeout " + EXPIRY_S + "s }\n")
        .collect(Collectors.joining("", "flush set " + name + "\n", ""));
  }

  /**
   * Connects to a port locally, to test that its packets are dropped. Local packets pass through
   * the same nftables hooks as remote ones, and the drop counter shows that a rule blocked the
   * attempt.
   */
  private void probe(int port) {
    // Bypass the JVM's proxy settings, because a socket that might use a proxy can spend its whole
    // timeout before it sends a packet.
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(address, port), PROBE_MS);
    } catch (IOException dropped) {
      return;
    }
    throw new LabException("port " + port + " still accepts connections");
  }

  private static long packets(String counter) {
    Matcher matcher = PACKETS.matcher(counter);
    return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
  }

  private String nft(String script) {
    return Commands.run(command(script).toArray(String[]::new));
  }

  private List<String> command(String script) {
    String nft = Commands.located("nft");
    return needsSudo ? List.of("sudo", "-n", nft, script) : List.of(nft, script);
  }

  @Override
  public void close() {
    worker.shutdownNow();
    nft("delete table " + table);
    releaseWatchdog.run();
  }
}
