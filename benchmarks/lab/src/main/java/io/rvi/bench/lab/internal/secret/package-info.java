/**
 * Keeps the passwords that users put in their settings out of messages and bundles. See {@code
 * Secrets}.
 */
@NullMarked
package io.rvi.bench.lab.internal.secret;

import org.jspecify.annotations.NullMarked;
