/**
 * Scheduled defragmentation: {@link io.binnacle.etcdbrctl.defrag.Defragmenter}, on a thread of its own. Knows nothing
 * of backups.
 */
@NullMarked
package io.binnacle.etcdbrctl.defrag;

import org.jspecify.annotations.NullMarked;
