/** What all commands share: their context, the terminal and exit codes. */
@NullMarked
package io.rvi.bench.cli.internal;

import org.jspecify.annotations.NullMarked;
