package io.rvi.bench.fault;

import io.rvi.bench.host.Connections;
import io.rvi.bench.host.Party;
import io.rvi.bench.link.CutStyle;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * A set of links that have been cut. The cut counts as effective if no byte has passed since it was
 * made. Healing delivers the bytes that were held back.
 */
final class CutLinks implements Injected {
  private final String what;
  private final Connections links;
  private final Map<OneWay, Long> passedAtCut = new LinkedHashMap<>();

  private CutLinks(String what, Connections links) {
    this.what = what;
    this.links = links;
  }

  /**
   * Cuts the given directions, and skips any direction that has no link. If the style resets
   * connections, the opposite directions are cut too.
   */
  static CutLinks of(String what, Connections links, Set<OneWay> ways, CutStyle style) {
    CutLinks cuts = new CutLinks(what, links);
    Set<OneWay> joined = new LinkedHashSet<>(ways);
    joined.removeIf(way -> !links.joined(way.from(), way.to()));
    for (OneWay way : joined) {
      if (style == CutStyle.SILENCE) {
        links.cutOneWay(way.from(), way.to());
      } else {
        links.cut(way.from(), way.to(), style);
      }
    }
    for (OneWay way : joined) {
      cuts.passedAtCut.put(way, links.traffic(way.from(), way.to()).passedBytes());
    }
    return cuts;
  }

  @Override
  public String what() {
    return what;
  }

  @Override
  public FaultEvidence landed() {
    if (passedAtCut.isEmpty()) {
      return new FaultEvidence(false, "no link joins the parties that were to be cut");
    }
    if (!links.used()) {
      return new FaultEvidence(
          false, "no link has carried a byte yet, so a cut would affect nothing");
    }
    for (Map.Entry<OneWay, Long> cut : passedAtCut.entrySet()) {
      OneWay way = cut.getKey();
      Connections.Traffic now = links.traffic(way.from(), way.to());
      if (now.open() || now.passedBytes() != cut.getValue()) {
        return new FaultEvidence(
            false,
            (now.passedBytes() - cut.getValue()) + " bytes passed from " + way + " after the cut");
      }
    }
    return new FaultEvidence(true, "no byte passed since the cut: " + passedAtCut.keySet());
  }

  @Override
  public void heal() {
    passedAtCut.keySet().forEach(way -> links.heal(way.from(), way.to()));
  }

  /** One direction between two parties. */
  record OneWay(Party from, Party to) {
    @Override
    public String toString() {
      return from + " to " + to;
    }
  }
}
