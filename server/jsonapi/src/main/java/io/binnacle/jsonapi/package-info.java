/**
 * The JSON gateway: turns HTTP requests with JSON bodies into in-process calls to the gRPC services and converts the
 * responses to JSON. A table maps paths to methods; names, types and defaults come from the message descriptors.
 *
 * <p>The entry point is {@code JsonApi}. Everything runs on the request's event loop and never blocks; buffering of
 * incomplete requests and unread responses is bounded. Permissions, limits and errors are left to the services: this
 * package knows nothing about method semantics or sockets.
 */
@NullMarked
package io.binnacle.jsonapi;

import org.jspecify.annotations.NullMarked;
