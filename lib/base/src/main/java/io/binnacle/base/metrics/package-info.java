/**
 * What a long-running program tells about itself: metrics in the Prometheus format ({@link
 * io.binnacle.base.metrics.Series}) and profiles of the JVM. Starts no thread and knows no transport.
 */
@NullMarked
package io.binnacle.base.metrics;

import org.jspecify.annotations.NullMarked;
