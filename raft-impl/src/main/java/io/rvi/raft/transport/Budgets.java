package io.rvi.raft.transport;

/**
 * The memory that a node gives to the requests and replies of all its connections.
 *
 * <p>Writes and entries have separate budgets. A write keeps its memory until a follower has taken
 * it as an entry, so two nodes with one budget each could wait for each other forever.
 *
 * @param uploads the direct memory for clients' large requests, until they are complete and have
 *     room in {@code writes}
 * @param writes the heap for clients' appends, until they are answered and written
 * @param entries the heap for entries from leaders, until they are written
 * @param replies the direct memory for the replies to reads, until their sockets have taken them
 * @param replyBytesPerConnection the part of {@code replies} that one connection may hold
 */
record Budgets(
    Budget uploads, Budget writes, Budget entries, Budget replies, long replyBytesPerConnection) {
  /** The heap that a write or an entry takes in Ratis's queues, beside its own bytes. */
  static final int OVERHEAD_BYTES = 512;

  /** Derives the budgets from the heap's size, which by default also limits direct memory. */
  static Budgets of(long heapBytes) {
    return new Budgets(
        new Budget(heapBytes / 4),
        new Budget(heapBytes / 32),
        new Budget(heapBytes / 32),
        new Budget(heapBytes / 16),
        heapBytes / 128);
  }
}
