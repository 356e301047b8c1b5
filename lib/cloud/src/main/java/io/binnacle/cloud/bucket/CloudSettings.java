package io.binnacle.cloud.bucket;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Where a store is and how to reach it.
 *
 * @param container the bucket
 * @param prefix the path within it
 * @param endpoint the URL that replaces the provider's own, or empty
 * @param authorities a PEM file of CAs to trust besides the system's
 * @param machineLogin whether to log in through the cloud's metadata service, which is otherwise never asked
 * @param timeout how long a request may make no progress
 * @param partBytesMin the wanted size of an upload's parts
 * @param overlap whether a part may be sent while the next is written
 * @param environment where the credentials are found
 */
public record CloudSettings(
        String container,
        String prefix,
        String endpoint,
        @Nullable Path authorities,
        boolean machineLogin,
        Duration timeout,
        long partBytesMin,
        boolean overlap,
        Environment environment) {

    public CloudSettings under(String other) {
        return new CloudSettings(
                container, other, endpoint, authorities, machineLogin, timeout, partBytesMin, overlap, environment);
    }

    /** The endpoint that the operator chose, or else this one. */
    public String endpointOr(String usual) {
        return endpoint.isEmpty() ? usual : endpoint;
    }

    /** What all keys start with. The closing slash keeps {@code etcd-main} apart from {@code etcd-main2}. */
    public String keyPrefix() {
        return prefix.isEmpty() || prefix.endsWith("/") ? prefix : prefix + "/";
    }
}
