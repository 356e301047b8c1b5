/**
 * {@code etcdbrctl server}, which runs beside each member; start at {@link
 * io.binnacle.etcdbrctl.sidecar.ServerCommand}. Each duty has its own thread, so that a slow store or API server delays
 * no other. Only the command table depends on this package.
 */
@NullMarked
package io.binnacle.etcdbrctl.sidecar;

import org.jspecify.annotations.NullMarked;
