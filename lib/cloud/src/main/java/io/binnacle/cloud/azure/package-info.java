/**
 * Azure Blob Storage, through the Azure SDK.
 *
 * <p>Entry point: {@link io.binnacle.cloud.azure.AzureBucket}. Runs on the caller's thread. Knows no other provider.
 */
@NullMarked
package io.binnacle.cloud.azure;

import org.jspecify.annotations.NullMarked;
