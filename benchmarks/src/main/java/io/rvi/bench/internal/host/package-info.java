/** One machine: its ports, files, processes and link proxies, and what its system lacks. */
@NullMarked
package io.rvi.bench.internal.host;

import org.jspecify.annotations.NullMarked;
