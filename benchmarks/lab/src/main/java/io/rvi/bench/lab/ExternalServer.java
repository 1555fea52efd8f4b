package io.rvi.bench.lab;

import io.rvi.spi.NodeStatus;
import java.util.Optional;
import java.util.OptionalLong;

/** A third-party server process. It reports no status, and is stopped with a signal. */
record ExternalServer(ProcessServer process, boolean isJvm) implements Server {
  @Override
  public boolean alive() {
    return process.alive();
  }

  @Override
  public NodeStatus status() {
    return process.alive() ? new NodeStatus(NodeStatus.State.RUNNING, "") : process.status();
  }

  @Override
  public void stop() {
    process.terminate();
  }

  @Override
  public void kill() {
    process.kill();
  }

  @Override
  public void pause() {
    process.pause();
  }

  @Override
  public void resume() {
    process.resume();
  }

  @Override
  public OptionalLong pid() {
    return process.pid();
  }

  @Override
  public Optional<String> askJvm(String request) {
    return isJvm ? process.askJvm(request) : Optional.empty();
  }
}
