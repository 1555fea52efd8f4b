/** One server of a cluster: its configuration, its process and its life cycle. */
@NullMarked
package io.rvi.bench.lab.internal.server;

import org.jspecify.annotations.NullMarked;
