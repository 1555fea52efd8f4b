package io.rvi.api;

/**
 * A committed record, as returned by a read.
 *
 * <p>{@code equals} compares the payload arrays by identity, so compare offsets and payload
 * contents explicitly.
 *
 * @param offset 0 or more
 * @param payload possibly empty; the caller owns the array and may modify it
 */
@SuppressWarnings("ArrayRecordComponent") // The caller owns the array.
public record LogRecord(long offset, byte[] payload) {}
