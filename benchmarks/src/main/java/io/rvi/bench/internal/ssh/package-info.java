/** Which hosts a user has, and how the system's OpenSSH client starts a JVM on them. */
@NullMarked
package io.rvi.bench.internal.ssh;

import org.jspecify.annotations.NullMarked;
