/** Tests of the coordination layer against a real ZooKeeper, over links that tests can cut. */
@NullMarked
package io.rvi.isr.coordination;

import org.jspecify.annotations.NullMarked;
