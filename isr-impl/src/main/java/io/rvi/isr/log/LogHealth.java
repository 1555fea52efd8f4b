package io.rvi.isr.log;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether a log is usable. The first failure disables the log until it is reopened (R16). If
 * recovery found damage, appends are rejected until the damaged files have been set aside.
 */
final class LogHealth {
  private @Nullable Damage damage;
  private @Nullable LogFailure failure;

  LogHealth(Optional<Damage> found) {
    damage = found.orElse(null);
  }

  void checkReadable() throws LogFailure {
    if (failure != null) {
      throw failure;
    }
  }

  void checkUsable() throws LogFailure {
    checkReadable();
    if (damage != null) {
      throw new IllegalStateException(damage + " has to be set aside first");
    }
  }

  boolean isUsable() {
    return failure == null && damage == null;
  }

  /** The damage that has not been set aside yet, if any. */
  Optional<Damage> damage() {
    return Optional.ofNullable(damage);
  }

  void damageSetAside() {
    damage = null;
  }

  /** The first failure, or null if there was none. */
  @Nullable LogFailure failure() {
    return failure;
  }

  void failed(LogFailure first) {
    failure = first;
  }
}
