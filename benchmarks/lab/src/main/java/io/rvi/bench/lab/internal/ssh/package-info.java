/**
 * Describes the user's remote hosts, and starts a JVM on them through the system's OpenSSH client.
 */
@NullMarked
package io.rvi.bench.lab.internal.ssh;

import org.jspecify.annotations.NullMarked;
