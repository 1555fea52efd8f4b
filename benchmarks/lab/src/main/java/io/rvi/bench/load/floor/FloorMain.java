package io.rvi.bench.load.floor;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs a baseline's node. It uses only the JDK, for a short class path and a quick start.
 *
 * <p>Arguments: {@code follower RECORD_BYTES SYNC FILE ADDRESS}, or {@code leader RECORD_BYTES SYNC
 * FILE ADDRESS ACKS FOLLOWER...}, or the leader's arguments with {@code pipelined-leader} in place
 * of {@code leader}. SYNC is {@code true}, {@code false} or {@code group}. The node listens on a
 * free port of ADDRESS, prints {@code ready PORT} on standard output, serves one connection, and
 * exits when that connection or its standard input closes. It thus never outlives the process that
 * started it.
 */
public final class FloorMain {
  static final String READY = "ready ";
  static final String LEADER = "leader";
  static final String PIPELINED_LEADER = "pipelined-leader";
  static final String FOLLOWER = "follower";
  static final String GROUP = "group";

  private static final int FIXED_ARGUMENTS = 5;

  private FloorMain() {}

  /** Runs a node. Any socket or file error is fatal. */
  public static void main(String[] args) throws IOException {
    endWithStandardInput();
    int recordBytes = Integer.parseInt(args[1]);
    boolean group = args[2].equals(GROUP);
    boolean sync = group || Boolean.parseBoolean(args[2]);
    String address = args[4];
    try (BaselineFile file = BaselineFile.open(Path.of(args[3]), sync)) {
      if (args[0].equals(FOLLOWER) && group) {
        // Group commit must detect that no more records are waiting, so reads must not block.
        new BaselineNode(recordBytes, file, 0, group).run(address, List.of());
      } else if (args[0].equals(FOLLOWER)) {
        new BaselineFollower(recordBytes, file).run(address);
      } else {
        List<String> followers = List.of(args).subList(FIXED_ARGUMENTS + 1, args.length);
        int acks = Integer.parseInt(args[FIXED_ARGUMENTS]);
        if (args[0].equals(LEADER)) {
          new BaselineNode(recordBytes, file, acks, group).run(address, followers);
        } else {
          new PipelinedLeader(recordBytes, file).run(address, followers);
        }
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
