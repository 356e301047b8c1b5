/**
 * The answers that need Kubernetes' meaning: {@link io.binnacle.console.kubernetes.KeyHistory},
 * {@link io.binnacle.console.kubernetes.KeyDiff}, {@link io.binnacle.console.kubernetes.PodLife} and
 * {@link io.binnacle.console.kubernetes.Comparison}. Each runs on its request's thread, and only reads its source.
 */
@NullMarked
package io.binnacle.console.kubernetes;

import org.jspecify.annotations.NullMarked;
