/**
 * The proof that any revision of a backed-up history comes back exactly, whatever failed while it was written.
 *
 * <p>Entry point: {@link io.binnacle.prove.backup.BackupProof}, on the caller's thread. What a restore must yield comes
 * from the live server; this package must not use the restore engine to judge it.
 */
@NullMarked
package io.binnacle.prove.backup;

import org.jspecify.annotations.NullMarked;
