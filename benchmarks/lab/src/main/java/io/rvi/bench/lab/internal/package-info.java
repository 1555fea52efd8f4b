/** Directories, addresses, time limits and clean-up that the parts of the lab share. */
@NullMarked
package io.rvi.bench.lab.internal;

import org.jspecify.annotations.NullMarked;
