package io.rvi.bench.lab;

import io.rvi.bench.lab.internal.host.Remote;
import java.nio.file.Path;

/** An agent's source of launchers, one per cluster. */
interface HostLaunchers extends Remote {
  HostLauncher open(Path directory, JvmSpec jvm);
}
