package io.rvi.bench.lab.link;

import java.util.function.IntPredicate;

/** Lets tests in other packages make a link's connections die silently. */
public final class Firewall {
  private Firewall() {}

  /** See {@link Link#abandon}. */
  public static int forget(Link link, IntPredicate chosen) {
    return link.abandon(chosen);
  }
}
