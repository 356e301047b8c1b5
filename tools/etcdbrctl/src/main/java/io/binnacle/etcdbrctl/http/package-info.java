/**
 * Outgoing HTTP requests: {@link io.binnacle.etcdbrctl.http.WebClient}, which blocks the caller's thread. Knows nothing
 * of backups.
 */
@NullMarked
package io.binnacle.etcdbrctl.http;

import org.jspecify.annotations.NullMarked;
