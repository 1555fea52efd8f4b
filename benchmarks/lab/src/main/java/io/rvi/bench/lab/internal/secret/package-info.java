/** Keeps the passwords that users put in their settings out of messages and bundles. */
@NullMarked
package io.rvi.bench.lab.internal.secret;

import org.jspecify.annotations.NullMarked;
