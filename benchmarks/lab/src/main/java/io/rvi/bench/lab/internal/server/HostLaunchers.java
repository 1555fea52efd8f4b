package io.rvi.bench.lab.internal.server;

import io.rvi.bench.internal.host.Remote;
import io.rvi.bench.lab.JvmSpec;
import java.nio.file.Path;

/** A factory in the agent that creates one launcher per cluster. */
public interface HostLaunchers extends Remote {
  HostLauncher open(Path directory, JvmSpec jvm);
}
