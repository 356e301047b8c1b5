/**
 * The JSON gateway: HTTP requests with JSON bodies become calls of the gRPC services, in process, and their answers
 * JSON. A table says which path is which method; names, types and defaults come from the messages' descriptors.
 *
 * <p>Entry point is {@code JsonApi}. Everything runs on the event loop of the request and never blocks; what a client
 * has not sent to its end or does not read is bounded. Rights, limits and errors are the services' own: nothing here
 * knows what a method does, nor of any socket.
 */
@NullMarked
package io.binnacle.jsonapi;

import org.jspecify.annotations.NullMarked;
