/**
 * A member's validated configuration: one immutable record per concern, each with its defaults and checks.
 *
 * <p>The entry point is {@code ServerConfig}. Knows nothing of listeners or a running member.
 */
@NullMarked
package io.binnacle.etcd.config;

import org.jspecify.annotations.NullMarked;
