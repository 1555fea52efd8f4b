package io.rvi.bench.baseline;

import io.rvi.bench.host.Child;
import io.rvi.bench.host.Host;
import io.rvi.bench.host.Relay;
import io.rvi.bench.host.Relays;
import io.rvi.bench.link.Delay;
import io.rvi.bench.link.Direction;
import io.rvi.bench.link.LinkShape;
import io.rvi.bench.os.LabException;
import io.rvi.bench.os.Signal;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Injects link delays and process pauses into a baseline, as the lab does for a cluster. */
public final class BaselineFaults implements AutoCloseable {
  private final long seed;
  private final Map<Host, Relays> relays = new HashMap<>();
  private final List<Relay> links = new ArrayList<>();

  /** Creates an injector. The seed determines all random delays. */
  public BaselineFaults(long seed) {
    this.seed = seed;
  }

  /** Opens a link (a TCP proxy) in front of a node, and returns the endpoint to dial instead. */
  public Endpoint proxy(Host host, Endpoint node) {
    try {
      Relays ofHost = relays.computeIfAbsent(host, absent -> host.relays(seed + relays.size()));
      Relay link = ofHost.open("baseline to " + node.port(), node);
      links.add(link);
      return link.listen();
    } catch (StartException e) {
      throw new LabException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Sets the one-way delay in both directions of the first {@code count} links. */
  public void delay(int count, Delay delay) {
    for (Relay link : links.subList(0, count)) {
      for (Direction direction : Direction.values()) {
        link.shape(direction, LinkShape.delayed(delay));
      }
    }
  }

  /** Pauses processes for a time. They are resumed even if this thread is interrupted. */
  public static void pause(List<Child> processes, long millis) throws InterruptedException {
    try {
      processes.forEach(process -> process.signal(Signal.STOP));
      Thread.sleep(millis);
    } finally {
      processes.forEach(process -> process.signal(Signal.CONT));
    }
  }

  @Override
  public void close() {
    relays.values().forEach(Relays::close);
  }
}
