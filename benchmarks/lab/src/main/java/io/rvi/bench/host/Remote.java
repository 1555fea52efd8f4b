package io.rvi.bench.host;

/**
 * Marks an interface whose implementation may run on another machine. Instances of such interfaces
 * are returned by reference. All other arguments and results are copied as JSON. Methods must not
 * be overloaded. Once the connection is lost, every method throws a {@code LabException}.
 */
public interface Remote {}
