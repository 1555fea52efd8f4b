/**
 * A log written against Ratis's public API. Only {@code StockLoader} may load these classes. Start
 * with {@code LogMachine}. Not public API.
 */
@NullMarked
package io.rvi.reference.ratis.stock;

import org.jspecify.annotations.NullMarked;
