/**
 * etcd's API on top of the gRPC client: typed methods, logging in, TLS files and etcd's rules for retries.
 *
 * <p>Entry point: {@link io.binnacle.client.etcd.Client}. Calls run on the caller's thread. This package must not
 * print, or choose a program's exit codes.
 */
@NullMarked
package io.binnacle.client.etcd;

import org.jspecify.annotations.NullMarked;
