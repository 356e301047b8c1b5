/**
 * Prepares a member's start: {@link io.binnacle.etcdbrctl.initialize.Initializer} validates the data directory and
 * replaces bad data from the cluster or the backup. Nothing is ever deleted. Starts no thread and serves no HTTP.
 */
@NullMarked
package io.binnacle.etcdbrctl.initialize;

import org.jspecify.annotations.NullMarked;
