package io.rvi.bench.link;

import java.util.function.IntPredicate;

/** Lets tests in other packages count a link's connections and make them lose bytes. */
public final class Firewall {
  private Firewall() {}

  /** See {@link Link#discardAfterClose}. */
  public static void discardAfterClose(Link link) {
    link.discardAfterClose();
  }

  /** See {@link Link#accepted}. */
  public static long accepted(Link link) {
    return link.accepted();
  }

  /** See {@link Link#abandon}. */
  public static int forget(Link link, IntPredicate chosen) {
    return link.abandon(chosen);
  }
}
