/**
 * Process logging: etcd's two formats, JSON and console, written to standard output, standard error, files and
 * journald, with file rotation and sampling of excessive output.
 *
 * <p>The entry point is {@code Logs}, which {@code boot} calls before anything else. Lines are formatted on the calling
 * thread and written by one thread per output ({@code LineQueue}). This package does not depend on the member.
 */
@NullMarked
package io.binnacle.etcd.log;

import org.jspecify.annotations.NullMarked;
