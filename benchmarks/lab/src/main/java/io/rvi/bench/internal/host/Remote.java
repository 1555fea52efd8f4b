package io.rvi.bench.internal.host;

/**
 * Marks an interface whose object may be on another machine. Such an object is returned by
 * reference; all other arguments and results are copied as JSON. Methods must not be overloaded,
 * and any of them throws a {@code LabException} once the connection is lost.
 */
public interface Remote {}
