package io.rvi.bench.run;

import io.rvi.bench.bundle.Environment;
import io.rvi.bench.host.Place;
import io.rvi.bench.load.Calibration;
import io.rvi.bench.load.Calibrator;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import tools.jackson.databind.JsonNode;

/** Measures this machine, and writes its test data to the directory of {@code place}. */
public record LocalSurvey(Place place) implements Survey {
  private static final int WAIT_MS = 5_000;

  @Override
  public JsonNode describe() throws IOException {
    return Environment.ofMachine(place.directory());
  }

  @Override
  public Calibration calibrate(int recordBytes, Duration each) throws IOException {
    try {
      return new Calibrator(place.directory(), recordBytes, each).measure();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("calibration was interrupted");
    }
  }

  @Override
  public Endpoint echo() throws IOException {
    // Take the port from the same range as the nodes, so that the same firewall rules apply.
    int port;
    try {
      port = place.host().takePort().port();
    } catch (StartException e) {
      throw new IOException(e.getMessage(), e);
    }
    ServerSocket server = new ServerSocket(port, 1, InetAddress.getByName(place.address()));
    server.setSoTimeout(2 * WAIT_MS);
    Thread thread = new Thread(() -> serve(server), "survey-echo");
    thread.setDaemon(true);
    thread.start();
    return new Endpoint(place.address(), server.getLocalPort());
  }

  private static void serve(ServerSocket server) {
    try (server;
        Socket socket = server.accept()) {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(WAIT_MS);
      socket.getInputStream().transferTo(socket.getOutputStream());
    } catch (IOException e) {
      // Ignored, because the side that measures the round trips also fails and reports the cause.
    }
  }

  @Override
  public Calibration.Sample roundTrips(Endpoint echo, int recordBytes, Duration length)
      throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(echo.host(), echo.port()), WAIT_MS);
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(WAIT_MS);
      return new Calibrator(place.directory(), recordBytes, length).measureRoundTrips(socket);
    }
  }
}
