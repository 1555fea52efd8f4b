/**
 * Brings what older bundles store up to date, in memory. It infers the meaning of figures and
 * problems from their ids and wording where a bundle does not store it. The package describes only
 * what earlier releases wrote, so new experiments and messages need no change here. Start with
 * {@code Upgrade}.
 */
@NullMarked
package io.rvi.bench.upgrade;

import org.jspecify.annotations.NullMarked;
