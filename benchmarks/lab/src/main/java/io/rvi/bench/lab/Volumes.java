package io.rvi.bench.lab;

/** The storage for the nodes' data directories. */
public enum Volumes {
  /** Directories of the host's file system. */
  DIRECTORIES,
  /**
   * Each node has its own small ext4 file system on a loop device, which can stall, fail, fill up
   * or lose power. This needs root and loop devices.
   */
  LOOP_MOUNTS
}
