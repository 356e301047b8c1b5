/**
 * Object stores in the buckets of cloud providers.
 *
 * <p>Entry point: {@link io.binnacle.cloud.CloudStore}. Calls block the caller's thread; an upload also uses one of its
 * own. Only the providers' packages refer to their clients, so a client is loaded only if it is used.
 */
@NullMarked
package io.binnacle.cloud;

import org.jspecify.annotations.NullMarked;
