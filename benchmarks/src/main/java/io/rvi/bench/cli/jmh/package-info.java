/**
 * Implements {@code rvi jmh}: checks JMH's options, starts the forks, and collects their results in
 * a bundle. Start with {@code JmhCommand}.
 */
@NullMarked
package io.rvi.bench.cli.jmh;

import org.jspecify.annotations.NullMarked;
