package io.binnacle.cloud;

import io.binnacle.cloud.azure.AzureBucket;
import io.binnacle.cloud.bucket.Bucket;
import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.gcs.GcsBucket;
import io.binnacle.cloud.s3.S3Bucket;
import io.binnacle.cloud.swift.SwiftBucket;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/** The kinds of cloud store. */
public enum Provider {
    /** Amazon S3, or any store that speaks its protocol. */
    S3,
    /** Google Cloud Storage. */
    GCS,
    /** Azure Blob Storage. */
    ABS,
    /** OpenStack Swift. */
    SWIFT,
    /** Alibaba Cloud's Object Storage Service. */
    OSS,
    /** Dell ECS. */
    ECS,
    /** OpenShift Container Storage. */
    OCS;

    /** The name as users write it. */
    public String label() {
        return this == SWIFT ? "Swift" : name();
    }

    /** The provider of this name, in any case. */
    public static Optional<Provider> named(String name) {
        return Arrays.stream(values())
                .filter(provider -> provider.name().equalsIgnoreCase(name))
                .findFirst();
    }

    public boolean speaksS3() {
        return this == S3 || this == ECS || this == OCS || this == OSS;
    }

    Bucket connect(BucketAccess access) throws IOException {
        return switch (this) {
            case S3, ECS, OCS -> new S3Bucket(access, "If-None-Match", "*");
            case OSS -> new S3Bucket(access, "x-oss-forbid-overwrite", "true");
            case GCS -> new GcsBucket(access);
            case ABS -> new AzureBucket(access);
            case SWIFT -> new SwiftBucket(access);
        };
    }
}
