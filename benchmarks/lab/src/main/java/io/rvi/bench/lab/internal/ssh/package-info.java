/** Reads the user's SSH hosts from an Ansible inventory. Start with {@code Inventory}. */
@NullMarked
package io.rvi.bench.lab.internal.ssh;

import org.jspecify.annotations.NullMarked;
