/**
 * The client of an ISR cluster. It finds leaders, batches appends, retries them without creating
 * duplicates, and reads records. Every operation completes or fails within its deadline.
 */
@NullMarked
package io.rvi.isr.client;

import org.jspecify.annotations.NullMarked;
