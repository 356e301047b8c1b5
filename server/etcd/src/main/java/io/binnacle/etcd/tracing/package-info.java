/**
 * Distributed tracing: spans of clients' calls, sent to an OpenTelemetry collector. Entry point:
 * {@link io.binnacle.etcd.tracing.Tracing}. The one package that knows OpenTelemetry's library; nothing of it is loaded
 * unless tracing is on. Knows the ports of calls and the messages of the API, no service and no store.
 */
@org.jspecify.annotations.NullMarked
package io.binnacle.etcd.tracing;
