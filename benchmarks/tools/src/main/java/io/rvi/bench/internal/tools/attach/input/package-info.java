/**
 * Reads the file that lists the clusters for {@code rvi attach}, and the client configuration files
 * that it refers to. Start with {@code TargetsFile}.
 */
@NullMarked
package io.rvi.bench.internal.tools.attach.input;

import org.jspecify.annotations.NullMarked;
