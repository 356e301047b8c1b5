package io.binnacle.kubernetes;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an object says about itself. What it does not say is empty or null.
 *
 * @param deletionRequested when it was marked for deletion. Its {@code deletionTimestamp} is later, by the grace period
 */
public record Metadata(
        String apiVersion,
        String kind,
        String namespace,
        String name,
        String uid,
        @Nullable Instant created,
        @Nullable Instant deletionRequested,
        List<Owner> owners) {

    /** An entry of {@code ownerReferences}. */
    public record Owner(String apiVersion, String kind, String name, String uid, boolean controller) {}

    public static Metadata of(Node object) {
        Node metadata = object.get("metadata");
        Instant deadline = metadata.get("deletionTimestamp").time();
        long graceSeconds =
                Math.clamp(metadata.get("deletionGracePeriodSeconds").whole(), 0, Integer.MAX_VALUE);
        return new Metadata(
                object.get("apiVersion").text(),
                object.get("kind").text(),
                metadata.get("namespace").text(),
                metadata.get("name").text(),
                metadata.get("uid").text(),
                metadata.get("creationTimestamp").time(),
                deadline == null ? null : deadline.minusSeconds(graceSeconds),
                metadata.get("ownerReferences").elements().stream()
                        .map(owner -> new Owner(
                                owner.get("apiVersion").text(),
                                owner.get("kind").text(),
                                owner.get("name").text(),
                                owner.get("uid").text(),
                                owner.get("controller").text().equals("true")))
                        .toList());
    }
}
