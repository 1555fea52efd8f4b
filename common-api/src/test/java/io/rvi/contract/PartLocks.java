package io.rvi.contract;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLocksProvider;

/** Limits what may overlap when the parts of the contract test suite run at the same time. */
final class PartLocks implements ResourceLocksProvider {
  private static final String PROCESS = "io.rvi.contract.process";

  @Override
  public Set<Lock> provideForNestedClass(List<Class<?>> enclosingTypes, Class<?> part) {
    // A part's tests share its fields. An exclusive lock makes JUnit run them one after another.
    Lock own = new Lock(part.getName());
    // Another part's threads and files would look like leaks.
    boolean runsAlone = ResourceContract.class.isAssignableFrom(part);
    return Set.of(
        own,
        new Lock(PROCESS, runsAlone ? ResourceAccessMode.READ_WRITE : ResourceAccessMode.READ));
  }
}
