/**
 * Defines the {@code mysql} backend and configures its servers. Start with {@link
 * io.rvi.reference.mysql.MysqlBackend}. Not public API.
 */
@NullMarked
package io.rvi.reference.mysql;

import org.jspecify.annotations.NullMarked;
