/**
 * Small HTTP exchanges on the JDK's server and client: {@link io.binnacle.toolkit.web.WebServer} and {@link
 * io.binnacle.etcdbrctl.http.WebClient}. Each request is handled on a virtual thread. Knows nothing of backups.
 */
@NullMarked
package io.binnacle.etcdbrctl.http;

import org.jspecify.annotations.NullMarked;
