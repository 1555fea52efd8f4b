/**
 * Controls one machine's ports, files, processes and link proxies, and simulates a slower disk by
 * delaying fsyncs. Start with the interface {@code Host}, and then read {@code LocalHost}.
 */
@NullMarked
package io.rvi.bench.host;

import org.jspecify.annotations.NullMarked;
