/** Parts of a node that other packages of this backend use. They are not API. */
@NullMarked
package io.rvi.raft.node.internal;

import org.jspecify.annotations.NullMarked;
