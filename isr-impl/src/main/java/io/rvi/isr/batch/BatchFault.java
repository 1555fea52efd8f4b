package io.rvi.isr.batch;

/** The ways in which a batch can be invalid. */
public enum BatchFault {
  /** The data ends within the header, or before the length that the header declares. */
  SHORT("it is truncated"),
  /** The header is all zeros, as in space that was never written. */
  ZEROS("there are only zeros"),
  /** The magic number is wrong. */
  MAGIC("it does not start with the batch magic number"),
  /** The format version is newer than this software can read. */
  NEWER_VERSION("its format version is newer than this software reads; upgrade the software"),
  /** The header fails its checksum. */
  HEADER_CRC("its header fails its checksum"),
  /** A field of an intact header is out of range. */
  FIELD("a field of its header is out of range"),
  /** The body fails its checksum. */
  BODY_CRC("its records fail their checksum"),
  /** The record lengths and the record count do not add up to the size of the body. */
  RECORDS("its record lengths do not match its size");

  private final String words;

  BatchFault(String words) {
    this.words = words;
  }

  /** A description of the fault, phrased to follow "the batch at ...:" in a message. */
  public String words() {
    return words;
  }
}
