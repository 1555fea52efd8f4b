package io.rvi.isr.protocol;

/** Why a read was not served. */
public enum ReadError {
  /** The read was served. */
  NONE,
  /** This replica is not the leader. */
  NOT_LEADER,
  /** The offset is negative or above the high watermark. */
  OFFSET_OUT_OF_RANGE,
  /** The deadline passed before a new leader had learned what is committed. */
  NOT_READY,
  /** Leadership could not be confirmed before the deadline (linearizable reads only). */
  NOT_CONFIRMED,
  /** Linearizable reads are refused while unclean elections are enabled. */
  UNSUPPORTED,
  /** Too many reads are already pending. */
  OVERLOADED,
  /** The replica's disk failed. */
  STORAGE
}
