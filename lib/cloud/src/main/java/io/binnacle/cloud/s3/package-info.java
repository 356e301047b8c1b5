/**
 * S3 and the stores that speak its protocol, through the AWS SDK.
 *
 * <p>Entry point: {@link io.binnacle.cloud.s3.S3Bucket}. Runs on the caller's thread. Knows no other provider.
 */
@NullMarked
package io.binnacle.cloud.s3;

import org.jspecify.annotations.NullMarked;
