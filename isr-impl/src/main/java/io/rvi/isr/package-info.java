/**
 * The ISR backend: primary-backup replication to an in-sync set, with leaders elected through
 * ZooKeeper. {@link io.rvi.isr.IsrBackend} is discovered through {@link java.util.ServiceLoader},
 * and {@link io.rvi.isr.IsrSettings} defines its settings.
 */
@NullMarked
package io.rvi.isr;

import org.jspecify.annotations.NullMarked;
