package io.rvi.bench.experiment;

/**
 * What a process took of the processors while a load was measured. Plain data. Threads of nodes
 * that ended meanwhile, such as compilers that a JVM no longer needs, are not in it.
 *
 * @param process the node's name, or {@link JvmPauses#HARNESS}
 * @param ranNs time that its threads ran, summed
 * @param waitedNs time that its threads were ready to run and other threads had the processors,
 *     summed; without the sender's thread, which has ended by then
 */
public record ProcessorUse(String process, long ranNs, long waitedNs) {}
