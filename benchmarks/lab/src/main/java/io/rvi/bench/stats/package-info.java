/**
 * Statistics over repeated runs. The sampling unit is the fork, which is one run on fresh
 * processes. Operations within a fork are not independent, so they cannot support a confidence
 * interval on their own. Start with {@code Bootstrap}.
 */
@NullMarked
package io.rvi.bench.stats;

import org.jspecify.annotations.NullMarked;
