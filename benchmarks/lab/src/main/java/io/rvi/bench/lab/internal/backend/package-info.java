/**
 * Loads backends from outside the class path (start with {@code BackendPath}), and derives
 * ZooKeeper's {@code syncLimit} from a backend's settings.
 */
@NullMarked
package io.rvi.bench.lab.internal.backend;

import org.jspecify.annotations.NullMarked;
