/**
 * All that the writer asks of a cluster, as three interfaces, and their implementation over gRPC.
 *
 * <p>Entry point: {@link io.binnacle.etcdbrctl.source.BackupSource}. Each type names its threads. This package must not
 * read the wall clock or know about stores.
 */
@NullMarked
package io.binnacle.etcdbrctl.source;

import org.jspecify.annotations.NullMarked;
