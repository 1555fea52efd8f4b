/** What the contract suite needs from rvi's own harness. It is not API. */
@NullMarked
package io.rvi.contract.hooks;

import org.jspecify.annotations.NullMarked;
