package io.rvi.raft.link;

import io.rvi.spi.Endpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the host names that the JDK accepts but gRPC does not, such as a container's {@code
 * app_node_1}. The gRPC inside Ratis finds this class through {@link java.util.ServiceLoader}.
 */
public final class AnyHostResolver extends NameResolverProvider {
  /**
   * The URI scheme of this resolver. It is not a valid host name, so a plain {@code host:port} is
   * never mistaken for a target of this resolver.
   */
  private static final String SCHEME = "rvi+host";

  /** Called by the service loader. */
  public AnyHostResolver() {}

  static String target(Endpoint endpoint) {
    return SCHEME + ":///" + encoded(endpoint);
  }

  /**
   * Returns the endpoint of a target that {@link #target} produced, or empty for any other target.
   */
  static Optional<Endpoint> endpoint(String target) {
    String prefix = SCHEME + ":///";
    return target.startsWith(prefix)
        ? Optional.of(
            Endpoint.parse(
                URLDecoder.decode(target.substring(prefix.length()), StandardCharsets.UTF_8)))
        : Optional.empty();
  }

  private static String encoded(Endpoint endpoint) {
    return URLEncoder.encode(endpoint.host(), StandardCharsets.UTF_8) + ":" + endpoint.port();
  }

  @Override
  public String getDefaultScheme() {
    return SCHEME;
  }

  @Override
  protected boolean isAvailable() {
    return true;
  }

  /** Returns the lowest priority, so that gRPC's own resolver handles targets without a scheme. */
  @Override
  protected int priority() {
    return 0;
  }

  @Override
  public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
    if (!SCHEME.equals(target.getScheme())) {
      return null;
    }
    String address = URLDecoder.decode(target.getRawPath().substring(1), StandardCharsets.UTF_8);
    return new Lookup(Endpoint.parse(address), args);
  }

  /** Resolves one host name, and repeats that whenever a connection is lost or fails to open. */
  private static final class Lookup extends NameResolver {
    private final Endpoint endpoint;
    private final NameResolver.Args args;
    private final AtomicBoolean underWay = new AtomicBoolean();
    private volatile @Nullable Listener2 listener;

    Lookup(Endpoint endpoint, NameResolver.Args args) {
      this.endpoint = endpoint;
      this.args = args;
    }

    @Override
    public String getServiceAuthority() {
      return encoded(endpoint);
    }

    @Override
    public void start(Listener2 listener) {
      this.listener = listener;
      refresh();
    }

    @Override
    public void refresh() {
      if (underWay.compareAndSet(false, true)) {
        Objects.requireNonNull(args.getOffloadExecutor()).execute(this::resolve);
      }
    }

    @Override
    public void shutdown() {
      listener = null;
    }

    private void resolve() {
      ResolutionResult result = ResolutionResult.newBuilder().setAddressesOrError(find()).build();
      args.getSynchronizationContext()
          .execute(
              () -> {
                underWay.set(false);
                Listener2 current = listener;
                if (current != null) {
                  var unused = current.onResult2(result); // gRPC retries a failure by itself.
                }
              });
    }

    private StatusOr<List<EquivalentAddressGroup>> find() {
      try {
        return StatusOr.fromValue(
            Arrays.stream(InetAddress.getAllByName(endpoint.host()))
                .map(ip -> new EquivalentAddressGroup(new InetSocketAddress(ip, endpoint.port())))
                .toList());
      } catch (UnknownHostException e) {
        return StatusOr.fromStatus(
            Status.UNAVAILABLE.withDescription("unknown host " + endpoint.host()).withCause(e));
      }
    }
  }
}
