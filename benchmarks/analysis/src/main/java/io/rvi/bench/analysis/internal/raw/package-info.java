/**
 * Checks the values stored in a result bundle against the bundle's raw files. The files are parsed
 * independently of the code that wrote them.
 */
@NullMarked
package io.rvi.bench.analysis.internal.raw;

import org.jspecify.annotations.NullMarked;
