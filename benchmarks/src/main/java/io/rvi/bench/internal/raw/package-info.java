/**
 * Checks a bundle's stored values against its raw files. The files are parsed independently of the
 * code that wrote them.
 */
@NullMarked
package io.rvi.bench.internal.raw;

import org.jspecify.annotations.NullMarked;
