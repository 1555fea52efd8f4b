package io.rvi.bench.lab;

import io.rvi.bench.host.Remote;
import java.nio.file.Path;

/** Creates one launcher per cluster. It runs in the harness's agent process on a remote host. */
public interface HostLaunchers extends Remote {
  HostLauncher open(Path directory, JvmSpec jvm);
}
