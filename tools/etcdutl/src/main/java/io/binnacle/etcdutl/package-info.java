/**
 * {@code etcdutl}: operates on a stopped member's files and on snapshot files.
 *
 * <p>Entry point: {@link io.binnacle.etcdutl.Etcdutl}. Owning thread: the one that runs the program. Must not depend on
 * the network.
 */
@NullMarked
package io.binnacle.etcdutl;

import org.jspecify.annotations.NullMarked;
