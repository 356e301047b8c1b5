/**
 * The answers that need Kubernetes' meaning: {@link io.binnacle.console.kubernetes.HistoryRoute},
 * {@link io.binnacle.console.kubernetes.DiffRoute}, {@link io.binnacle.console.kubernetes.PodLifeRoute} and
 * {@link io.binnacle.console.kubernetes.CompareRoute}. Each runs on its request's thread, and only reads its source.
 */
@NullMarked
package io.binnacle.console.kubernetes;

import org.jspecify.annotations.NullMarked;
