package io.rvi.memory;

/** A bug that {@link BrokenBackend} can plant, to test the code that should detect it. */
public enum Flaw {
  /** No flaw: the control case. */
  NONE,
  /** A crash of any node drops the last records from every replica, even if acknowledged. */
  LOSES_THE_TAIL_IN_A_CRASH,
  /** A node restarts empty, so restarting all nodes loses everything. */
  COMES_BACK_EMPTY,
  /** Every tenth append is acknowledged but not stored. */
  ACKNOWLEDGES_WITHOUT_STORING,
  /** Every tenth append is stored twice. */
  STORES_TWICE,
  /** Appends sent in quick succession are swapped in pairs. */
  SWAPS_NEIGHBOURS,
  /** Every tenth append is preceded by an internal entry that readers can see. */
  SHOWS_INTERNAL_ENTRIES,
  /** Every tenth append is stored but reported as not committed. */
  DENIES_WHAT_IT_STORED,
  /** A linearizable read of the high watermark misses the newest record. */
  READS_THE_PAST,
  /** Each client reads a different payload at every tenth offset. */
  DIVERGES
}
