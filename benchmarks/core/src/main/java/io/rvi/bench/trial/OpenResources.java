package io.rvi.bench.trial;

import io.rvi.bench.os.LabException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

/** Resources that outlive the method that opens them. They are closed in reverse order. */
public final class OpenResources {
  private final Deque<AutoCloseable> open = new ArrayDeque<>();

  /** Registers a resource to be closed later, and returns it. */
  public <T extends AutoCloseable> T add(T resource) {
    open.push(resource);
    return resource;
  }

  /** Closes all resources, even if some fail to close, and then throws the first failure. */
  public void close() {
    LabException failure = null;
    while (!open.isEmpty()) {
      try {
        open.pop().close();
      } catch (Exception e) {
        if (failure == null) {
          failure = new LabException(Objects.toString(e.getMessage(), e.toString()), e);
        } else {
          failure.addSuppressed(e);
        }
      }
    }
    if (failure != null) {
      throw failure;
    }
  }
}
