package io.rvi.bench.lab;

import io.rvi.bench.lab.link.Delay;
import io.rvi.bench.lab.link.Direction;
import io.rvi.bench.lab.link.Link;
import io.rvi.bench.lab.link.LinkShape;
import io.rvi.bench.lab.link.Network;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The link proxies and pauses of a {@link Cluster}, for the processes of a baseline. */
public final class BaselineFaults implements AutoCloseable {
  private final PortPool ports = new PortPool(new SplittableRandom());
  private final List<Link> links = new ArrayList<>();
  private final Network network;

  /** The seed decides all random delays. */
  public BaselineFaults(long seed) {
    network = new Network(seed);
  }

  /** Opens a link to a loopback port and returns the port to dial instead. */
  public int proxy(int port) {
    try {
      Endpoint listen = ports.take();
      links.add(network.link("baseline to " + port, listen, new Endpoint(listen.host(), port)));
      return listen.port();
    } catch (StartException e) {
      throw new LabException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Sets the delay, each way, of the first {@code count} links. */
  public void delay(int count, Delay delay) {
    for (Link link : links.subList(0, count)) {
      for (Direction direction : Direction.values()) {
        link.shape(direction, LinkShape.delayed(delay));
      }
    }
  }

  /** Stops processes for a time; they resume even if this thread is interrupted. */
  public static void pause(List<ProcessHandle> processes, long millis) throws InterruptedException {
    try {
      signal(processes, Posix.Signal.STOP);
      Thread.sleep(millis);
    } finally {
      signal(processes, Posix.Signal.CONT);
    }
  }

  private static void signal(List<ProcessHandle> processes, Posix.Signal signal) {
    processes.stream()
        .filter(ProcessHandle::isAlive)
        .forEach(process -> Posix.signal(process.pid(), signal));
  }

  @Override
  public void close() {
    try (ports) {
      network.close();
    }
  }
}
