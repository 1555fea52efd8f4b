/** What differs between operating systems and between JDK releases. */
@NullMarked
package io.rvi.bench.internal.host;

import org.jspecify.annotations.NullMarked;
