/**
 * What a provider implements, and what it is given for that.
 *
 * <p>Entry point: {@link io.binnacle.cloud.bucket.Bucket}. Runs on the caller's thread. Knows no provider's client.
 */
@NullMarked
package io.binnacle.cloud.bucket;

import org.jspecify.annotations.NullMarked;
