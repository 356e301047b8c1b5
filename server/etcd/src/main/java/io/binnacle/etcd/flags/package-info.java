/**
 * Reads the command line, the environment and the configuration file into typed values, with etcd's syntax and errors.
 *
 * <p>{@code EtcdFlags} is the table of etcd's flags, {@code OwnFlags} that of ours, and {@code Flags} holds their
 * values. Runs on the starting thread and does not know what the values mean.
 */
@NullMarked
package io.binnacle.etcd.flags;

import org.jspecify.annotations.NullMarked;
