/**
 * Distributed tracing: exports spans of client calls to an OpenTelemetry collector. Entry point:
 * {@link io.binnacle.etcd.tracing.Tracing}. This is the only package that uses the OpenTelemetry library, which is not
 * loaded unless tracing is enabled. Depends on the call interfaces and API messages, but not on any service or the
 * store.
 */
@org.jspecify.annotations.NullMarked
package io.binnacle.etcd.tracing;
