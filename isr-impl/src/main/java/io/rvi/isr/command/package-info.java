/**
 * The subcommands that this backend adds to the command line. They only parse arguments, call the
 * package that does the work, and print the result. Start with {@link
 * io.rvi.isr.command.DumpLogCommand}, the simpler of the two.
 */
@NullMarked
package io.rvi.isr.command;

import org.jspecify.annotations.NullMarked;
