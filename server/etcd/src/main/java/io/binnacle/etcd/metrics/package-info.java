/**
 * Collects metrics under etcd's names and serves them in the Prometheus formats.
 *
 * <p>The entry point is {@code Metrics}. Any thread may record or scrape. Observes the member and never controls it.
 */
@NullMarked
package io.binnacle.etcd.metrics;

import org.jspecify.annotations.NullMarked;
