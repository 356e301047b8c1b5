/**
 * The HTTP stack under all providers' clients: trust, proxies, timeouts and retries.
 *
 * <p>Entry point: {@link io.binnacle.cloud.http.Transport}. Calls block the caller's thread. Knows no provider.
 */
@NullMarked
package io.binnacle.cloud.http;

import org.jspecify.annotations.NullMarked;
