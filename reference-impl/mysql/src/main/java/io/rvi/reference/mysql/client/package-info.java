/**
 * The client adapter of the {@code mysql} backend. It has its own class path. Start with {@link
 * io.rvi.reference.mysql.client.MysqlStore}. Not public API.
 */
@NullMarked
package io.rvi.reference.mysql.client;

import org.jspecify.annotations.NullMarked;
