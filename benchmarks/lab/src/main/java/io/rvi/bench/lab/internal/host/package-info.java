/**
 * Access to one machine's ports, files, processes, link proxies and platform-specific facilities.
 * Start with {@code LocalHost}.
 */
@NullMarked
package io.rvi.bench.lab.internal.host;

import org.jspecify.annotations.NullMarked;
