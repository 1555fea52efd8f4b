package io.rvi.bench.report;

/** Where a summary is read. */
enum Medium {
  /** A terminal has no room for remarks in a table's cells, so they are listed below it. */
  TERMINAL,
  PAGE,
  /** The reader of a quotation does not have the manual, and so has no use for a mark's name. */
  QUOTATION
}
