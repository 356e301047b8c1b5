/**
 * Replays HTTP requests recorded against real etcd on a complete server process, covering the JSON gateway, health,
 * debugging and requests from all kinds of clients. Entry points are {@code HttpCases} and {@code RawCases}, each
 * single-threaded. Depends only on the server's ports.
 */
@NullMarked
package io.binnacle.prove.http;

import org.jspecify.annotations.NullMarked;
