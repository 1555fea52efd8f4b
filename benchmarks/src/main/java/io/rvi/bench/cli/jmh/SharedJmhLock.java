package io.rvi.bench.cli.jmh;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.options.Options;

/**
 * Holds JMH's lock on the machine for several runs at once. {@link Runner#run} takes that lock for
 * itself, and the only public way around it is a property that turns it off for the whole JVM.
 */
final class SharedJmhLock implements AutoCloseable {
  private final FileChannel channel;

  /** Takes the lock, or throws as JMH does if another command has it. */
  SharedJmhLock() throws RunnerException {
    Path file = Path.of(System.getProperty("java.io.tmpdir"), "jmh.lock");
    try {
      channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (!Boolean.getBoolean("jmh.ignoreLock") && channel.tryLock() == null) {
        channel.close();
        throw new RunnerException("another JMH command has taken " + file);
      }
    } catch (IOException e) {
      throw new RunnerException("cannot take JMH's lock " + file, e);
    }
  }

  /** Does what {@link Runner#run} does once it has the lock. */
  Collection<RunResult> run(Options options, OutputFormat output) throws RunnerException {
    try {
      Method run = Runner.class.getDeclaredMethod("internalRun");
      run.setAccessible(true);
      Collection<?> results = (Collection<?>) run.invoke(new Runner(options, output));
      return results.stream().map(RunResult.class::cast).toList();
    } catch (InvocationTargetException e) {
      throw new RunnerException("a fork failed", e);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of JMH has no Runner.internalRun", e);
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
