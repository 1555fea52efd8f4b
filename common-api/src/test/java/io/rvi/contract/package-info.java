/**
 * The contract that every backend must satisfy, as one JUnit suite: {@link
 * io.rvi.contract.LogContract}. A backend extends it in its own tests and supplies a {@link
 * io.rvi.contract.ContractClusters}, which runs nodes either in this JVM ({@link
 * io.rvi.contract.EmbeddedClusters}) or in separate processes. The tests use only the API, the SPI
 * and {@link io.rvi.contract.ContractCluster}.
 */
@NullMarked
package io.rvi.contract;

import org.jspecify.annotations.NullMarked;
