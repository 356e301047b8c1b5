/**
 * A cluster to try the console on, inside its own process.
 *
 * <p>Entry point: {@link io.binnacle.console.demo.Demo}. One thread writes the data, and one takes the backups. Nothing
 * here may reach another cluster.
 */
@NullMarked
package io.binnacle.console.demo;

import org.jspecify.annotations.NullMarked;
