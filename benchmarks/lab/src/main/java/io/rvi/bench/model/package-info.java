/**
 * Theoretical predictions for the experiments, computed from measured inputs. The functions are
 * deterministic: they use no clock and no cluster, and any randomness is seeded. Start with {@code
 * Outlook}, which combines the individual models.
 *
 * <p>Notation: n replicas, N = n - 1 followers, a majority of q = floor(n/2) + 1 replicas, k = q -
 * 1 follower acknowledgements to reach a majority, and m = {@code min.insync.replicas}.
 */
@NullMarked
package io.rvi.bench.model;

import org.jspecify.annotations.NullMarked;
