/**
 * Recorded HTTP requests of real etcd, sent to a whole server process: the JSON gateway, health, debugging, what
 * clients of every kind send. Entry points are {@code HttpCases} and {@code RawCases}; one thread each. Knows nothing
 * of the server but its ports.
 */
@NullMarked
package io.binnacle.prove.http;

import org.jspecify.annotations.NullMarked;
