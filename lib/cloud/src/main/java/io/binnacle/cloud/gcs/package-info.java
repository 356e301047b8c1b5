/**
 * Google Cloud Storage, through Google's JSON client.
 *
 * <p>Entry point: {@link io.binnacle.cloud.gcs.GcsBucket}. Runs on the caller's thread. Knows no other provider.
 */
@NullMarked
package io.binnacle.cloud.gcs;

import org.jspecify.annotations.NullMarked;
