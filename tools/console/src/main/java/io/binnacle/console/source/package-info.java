/**
 * What the console looks at: a cluster or a database file, and its backups, at any moment.
 *
 * <p>Entry point: {@link io.binnacle.console.source.Source}, which is thread-safe. Names, sizes and the latest changes
 * are kept in memory; values are read when they are asked for. This package must not know HTTP.
 */
@NullMarked
package io.binnacle.console.source;

import org.jspecify.annotations.NullMarked;
