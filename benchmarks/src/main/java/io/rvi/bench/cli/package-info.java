/**
 * The command line: parses arguments, calls the other packages and prints the results. Data goes to
 * standard output; progress and diagnostics go to standard error. A failed command prints one line
 * per problem and exits with an {@link io.rvi.bench.terminal.ExitCode}. Start with {@code Cli},
 * which lists the commands. {@code RunSession} follows one run from its plan to its bundle.
 */
@NullMarked
package io.rvi.bench.cli;

import org.jspecify.annotations.NullMarked;
