package io.rvi.bench.finding;

/**
 * A process's CPU use while a load was measured. It omits node threads that ended during the load,
 * such as JIT compilers that were no longer needed.
 *
 * @param process the node's name, or {@link JvmPauses#HARNESS}
 * @param ranNs time that its threads ran, summed
 * @param waitedNs the total time that its threads waited for a CPU; it omits the sender's thread,
 *     which has ended by then
 */
public record ProcessorUse(String process, long ranNs, long waitedNs) {}
