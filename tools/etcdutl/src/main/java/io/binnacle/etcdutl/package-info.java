/**
 * {@code etcdutl}: work on the files of a member that is not running, and on snapshot files.
 *
 * <p>Entry point: {@link io.binnacle.etcdutl.Etcdutl}. Owning thread: the one that runs the program. Must not know: the
 * network.
 */
@NullMarked
package io.binnacle.etcdutl;

import org.jspecify.annotations.NullMarked;
