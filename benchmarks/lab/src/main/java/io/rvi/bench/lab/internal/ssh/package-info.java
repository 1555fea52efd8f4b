/** Reads the user's SSH hosts from an Ansible inventory. */
@NullMarked
package io.rvi.bench.lab.internal.ssh;

import org.jspecify.annotations.NullMarked;
