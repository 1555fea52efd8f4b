/** The command {@code rvi attach}, which measures clusters that somebody else runs. */
@NullMarked
package io.rvi.bench.internal.attach;

import org.jspecify.annotations.NullMarked;
