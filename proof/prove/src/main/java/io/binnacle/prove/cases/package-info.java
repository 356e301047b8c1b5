/**
 * Runs of the command-line tools, one file per case. They are recorded with etcd's tools, then replayed with any tool
 * against any server and compared byte for byte.
 *
 * <p>Entry point: {@link io.binnacle.prove.cases.CaseRunner}. Owning thread: the caller's, unless a class says
 * otherwise. Must not depend on what the commands do.
 */
@NullMarked
package io.binnacle.prove.cases;

import org.jspecify.annotations.NullMarked;
