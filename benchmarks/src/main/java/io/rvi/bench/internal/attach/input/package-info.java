/** Reads a file of targets, and the client files that it refers to. */
@NullMarked
package io.rvi.bench.internal.attach.input;

import org.jspecify.annotations.NullMarked;
