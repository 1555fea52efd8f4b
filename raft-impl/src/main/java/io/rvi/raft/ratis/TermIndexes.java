package io.rvi.raft.ratis;

import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Stops Ratis from interning every {@link TermIndex} in a map of weak references. G1 processes all
 * the references that died in the old generation in a single pause.
 *
 * <p>The map is static, so the change lasts, and reaches every user of this copy of Ratis. It only
 * makes equal instances distinct, and Ratis never compares them by identity.
 */
final class TermIndexes {
  private TermIndexes() {}

  /** May be called at any time, and repeatedly. */
  static void stopInterning() {
    Members ratis = Members.get();
    ratis.internedTerms.set(ratis.termIndexCache.get(TermIndex.Impl.class), new Terms());
  }

  /** Stands in for the map from a term to the interned instances of that term. */
  private static final class Terms extends ConcurrentHashMap<Object, Object> {
    private static final long serialVersionUID = 1;

    private final ForgetfulMap instances = new ForgetfulMap();

    @Override
    public Object computeIfAbsent(Object term, Function<? super Object, ?> unused) {
      return instances;
    }
  }
}
