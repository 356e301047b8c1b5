/**
 * {@code binnacle}: the commands that etcd does not have, for Binnacle and etcd alike.
 *
 * <p>Entry point: {@link io.binnacle.cli.Binnacle}. Owning thread: the one that runs the program. It builds on
 * {@code etcdctl} and {@code etcdutl}, and only {@code recover} may depend on server classes.
 */
@NullMarked
package io.binnacle.cli;

import org.jspecify.annotations.NullMarked;
