package io.rvi.bench.baseline;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a baseline's node. It uses only the JDK, for a short class path and a quick start.
 *
 * <p>Arguments: {@code RECORD_BYTES SYNCS FILE ADDRESS}, and for a leader with followers also
 * {@code ACKS FOLLOWER...}. The node listens on a free port of ADDRESS, prints {@code ready PORT}
 * on standard output, serves one connection, and exits when that connection or its standard input
 * closes. It thus never outlives the process that started it.
 */
public final class BaselineMain {
  static final String READY = "ready ";

  private static final int FIXED_ARGUMENTS = 4;

  private BaselineMain() {}

  /** Runs a node. Any socket or file error is fatal. */
  public static void main(String[] args) throws IOException {
    endWithStandardInput();
    int recordBytes = Integer.parseInt(args[0]);
    String address = args[3];
    try (BaselineFile file = BaselineFile.open(Path.of(args[2]), Boolean.parseBoolean(args[1]))) {
      if (args.length == FIXED_ARGUMENTS) {
        new BaselineFollower(recordBytes, file).run(BaselineSocket.acceptOne(address));
      } else {
        int acks = Integer.parseInt(args[FIXED_ARGUMENTS]);
        List<BaselineSocket> followers = new ArrayList<>();
        for (String endpoint : List.of(args).subList(FIXED_ARGUMENTS + 1, args.length)) {
          followers.add(BaselineSocket.connect(endpoint));
        }
        new BaselineLeader(recordBytes, file, acks)
            .run(BaselineSocket.acceptOne(address), followers);
      }
    }
  }

  private static void endWithStandardInput() {
    Thread watcher =
        new Thread(
            () -> {
              try {
                System.in.transferTo(OutputStream.nullOutputStream());
              } catch (IOException e) {
                // Treat a read error as the end of the input.
              }
              Runtime.getRuntime().halt(0);
            },
            "floor-parent-watch");
    watcher.setDaemon(true);
    watcher.start();
  }
}
