/** Tests of the shared client, on a fake clock. */
@NullMarked
package io.rvi.client;

import org.jspecify.annotations.NullMarked;
