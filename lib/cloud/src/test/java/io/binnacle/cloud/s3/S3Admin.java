package io.binnacle.cloud.s3;

import io.binnacle.cloud.bucket.BucketAccess;
import java.io.IOException;
import software.amazon.awssdk.services.s3.S3Client;

/** Gives tests the plain client, to set buckets up and to tamper with them. */
public final class S3Admin {
    private S3Admin() {}

    public static S3Client client(BucketAccess access) throws IOException {
        return new AwsClients(access).s3();
    }
}
