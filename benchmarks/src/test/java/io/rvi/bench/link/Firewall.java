package io.rvi.bench.link;

import java.util.function.IntPredicate;

/** Lets tests in other packages make a link's connections lose bytes. */
public final class Firewall {
  private Firewall() {}

  /** See {@link Link#discardAfterClose}. */
  public static void discardAfterClose(Link link) {
    link.discardAfterClose();
  }

  /** See {@link Link#abandon}. */
  public static int forget(Link link, IntPredicate chosen) {
    return link.abandon(chosen);
  }
}
