/**
 * What an archive holds, what can be restored from it and what may be deleted.
 *
 * <p>Entry point: {@link io.binnacle.archive.catalog.Catalog}. Everything here is a function of a journal's state and a
 * listing, for any thread; nothing calls a store or reads a clock.
 */
@NullMarked
package io.binnacle.archive.catalog;

import org.jspecify.annotations.NullMarked;
