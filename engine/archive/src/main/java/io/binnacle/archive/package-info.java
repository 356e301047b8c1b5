/**
 * A cluster's backups in an object store. The design is in docs/adr/0018-backups.md.
 *
 * <p>Entry point: {@link io.binnacle.archive.Archive}. Calls block and may come from any thread. Knows neither clusters
 * nor the inside of a database.
 */
@NullMarked
package io.binnacle.archive;

import org.jspecify.annotations.NullMarked;
