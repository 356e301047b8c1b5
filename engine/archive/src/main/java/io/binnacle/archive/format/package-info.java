/**
 * The names and bytes of bases and deltas, as docs/formats/backup.md describes them.
 *
 * <p>Entry points: {@link io.binnacle.archive.format.ObjectName}, {@link io.binnacle.archive.format.DeltaWriter} and
 * {@link io.binnacle.archive.format.Unpacker}. A stream belongs to one thread, and closing it ends any threads that
 * work for it. Knows neither stores nor the journal.
 */
@NullMarked
package io.binnacle.archive.format;

import org.jspecify.annotations.NullMarked;
