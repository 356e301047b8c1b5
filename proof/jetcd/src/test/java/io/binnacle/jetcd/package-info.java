/**
 * Tests a server process through jetcd, as a Java application would use it.
 *
 * <p>Entry points are the {@code *IT} classes; each starts one server and calls it from its own thread.
 * {@code BINNACLE_SERVER} selects another server, such as real etcd, which must also pass. Depends only on the server's
 * command line.
 */
@NullMarked
package io.binnacle.jetcd;

import org.jspecify.annotations.NullMarked;
