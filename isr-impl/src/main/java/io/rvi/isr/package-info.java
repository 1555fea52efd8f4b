/**
 * The ISR backend: primary-backup replication to an in-sync set, with leaders elected through
 * ZooKeeper. {@link io.rvi.isr.IsrBackend} is discovered through {@link java.util.ServiceLoader},
 * and {@link io.rvi.isr.IsrSettings} defines its settings.
 *
 * <p>Read {@code IsrBackend} first. It starts the nodes of {@link io.rvi.isr.node} and the clients
 * of {@link io.rvi.isr.client}. The replication rules are in {@link io.rvi.isr.protocol}.
 */
@NullMarked
package io.rvi.isr;

import org.jspecify.annotations.NullMarked;
