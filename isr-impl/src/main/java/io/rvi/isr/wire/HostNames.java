package io.rvi.isr.wire;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import io.rvi.spi.Endpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Resolves host names off the event loop. An unreachable DNS server blocks a lookup for seconds,
 * and a node does all its work on a single loop.
 *
 * <p>Once resolved, a name stays usable. If a later lookup fails or takes longer than {@link
 * #PATIENCE_MS}, the last good address is used. A result that arrives late is kept for the next
 * connection. Each name has at most one lookup in flight, so there are never more threads than
 * names.
 */
final class HostNames extends AddressResolverGroup<InetSocketAddress> {
  /**
   * How long to wait for a lookup before using the last good address. It is longer than a reachable
   * DNS server needs, and much shorter than any connect timeout.
   */
  private static final long PATIENCE_MS = 200;

  private final ThreadFactory threads;
  private final Lookup lookup;
  private final Map<String, InetAddress> lastGood = new ConcurrentHashMap<>();
  private final Map<String, CompletableFuture<InetAddress>> inFlight = new ConcurrentHashMap<>();

  /** Resolves a host name. It may block. */
  interface Lookup {
    InetAddress find(String host) throws UnknownHostException;
  }

  HostNames(ThreadFactory threads, Lookup lookup) {
    this.threads = threads;
    this.lookup = lookup;
  }

  /** An endpoint's socket address, which is unresolved unless the host is an IP literal. */
  static InetSocketAddress addressOf(Endpoint endpoint) {
    String host = endpoint.host();
    boolean literal = NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
    return literal
        ? new InetSocketAddress(host, endpoint.port())
        : InetSocketAddress.createUnresolved(host, endpoint.port());
  }

  @Override
  protected AddressResolver<InetSocketAddress> newResolver(EventExecutor loop) {
    return new InetNameResolver(loop) {
      @Override
      protected void doResolve(String host, Promise<InetAddress> promise) {
        answer(host, loop, promise);
      }

      @Override
      protected void doResolveAll(String host, Promise<List<InetAddress>> promise) {
        promise.setFailure(new UnsupportedOperationException("one address is enough to dial"));
      }
    }.asAddressResolver();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Whichever finishes first sets the promise.
  private void answer(String host, EventExecutor loop, Promise<InetAddress> promise) {
    InetAddress known = lastGood.get(host);
    if (known != null) {
      loop.schedule(() -> promise.trySuccess(known), PATIENCE_MS, TimeUnit.MILLISECONDS);
    }
    find(host)
        .whenComplete(
            (found, failure) -> {
              if (found != null) {
                promise.trySuccess(found);
              } else if (known != null) {
                promise.trySuccess(known);
              } else {
                promise.tryFailure(failure);
              }
            });
  }

  private CompletableFuture<InetAddress> find(String host) {
    return inFlight.computeIfAbsent(
        host,
        name -> {
          CompletableFuture<InetAddress> answer = new CompletableFuture<>();
          threads.newThread(() -> ask(name, answer)).start();
          return answer;
        });
  }

  private void ask(String host, CompletableFuture<InetAddress> answer) {
    try {
      InetAddress found = lookup.find(host);
      lastGood.put(host, found);
      inFlight.remove(host);
      answer.complete(found);
    } catch (UnknownHostException | RuntimeException e) {
      inFlight.remove(host);
      answer.completeExceptionally(e);
    }
  }
}
