package io.rvi.bench.host;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.StringJoiner;

/** Syncs in a JVM that has the agent. It prints its task, followed by what happened. */
final class SyncingProgram {
  static final String CHARGES = "charges:";

  /** Syncs {@code /dev/null}, which Linux refuses. */
  static final String UNSYNCABLE = "unsyncable:";

  private final StringJoiner seen = new StringJoiner(", ");
  private long charged;

  private SyncingProgram() {}

  public static void main(String[] arguments) throws IOException {
    SyncingProgram program = new SyncingProgram();
    if (arguments[0].equals(CHARGES)) {
      program.syncInEveryWay(Path.of(arguments[1]));
    } else {
      try (FileChannel device = FileChannel.open(Path.of("/dev/null"), WRITE)) {
        program.tryToSync(device);
      }
    }
    System.out.println(arguments[0] + program.seen);
  }

  private void syncInEveryWay(Path path) throws IOException {
    try (FileChannel file = FileChannel.open(path, CREATE_NEW, READ, WRITE)) {
      write("new", file, 0);
      write("overwritten", file, 0);
      write("grown", file, 1);
      file.map(FileChannel.MapMode.READ_WRITE, 0, 1).force();
      note("mapped");
      FsyncAgent.suspend(true);
      write("suspended", file, 0);
      Thread.currentThread().interrupt();
      tryToSync(file);
      var unused = Thread.interrupted();
      tryToSync(file);
    }
  }

  private void write(String step, FileChannel file, long position) throws IOException {
    file.write(ByteBuffer.allocate(1), position);
    file.force(false);
    note(step);
  }

  private void note(String step) {
    seen.add(step + " " + (FsyncAgent.flushes() - charged));
    charged = FsyncAgent.flushes();
  }

  private void tryToSync(FileChannel file) {
    try {
      file.force(false);
      seen.add("synced");
    } catch (IOException e) {
      seen.add(e.getClass().getSimpleName());
    }
  }
}
