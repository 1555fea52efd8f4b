/**
 * Calls the operating system: signals, other programs, CPU counters and the page cache. Start with
 * {@code ToolRun}, which runs a program.
 *
 * <p>The package also keeps secrets and the names of users and hosts out of what rvi writes. {@code
 * Shareable} decides what is stored, {@code PrivateText} removes the rest from errors and logs, and
 * {@code Secrets} guards the messages about invalid input, which has no type yet.
 */
@NullMarked
package io.rvi.bench.os;

import org.jspecify.annotations.NullMarked;
