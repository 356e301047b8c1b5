package io.binnacle.cloud;

import io.binnacle.cloud.http.HttpError;
import io.binnacle.cloud.http.Retries;
import io.binnacle.objects.ArchivedObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/**
 * A call of a store, which names itself when it fails.
 *
 * @param action such as {@code read}
 * @param location of the object or folder
 */
record StoreCall(String action, String location) {

    <T> T run(Retries.Call<T> step) throws IOException {
        try {
            return step.run();
        } catch (IOException e) {
            String failed = "cannot " + action + " " + location + ": ";
            String message = failed + e.getMessage();
            throw switch (e) {
                case InterruptedIOException unused -> e;
                case NoSuchFileException unused -> new NoSuchFileException(null, null, message);
                case AccessDeniedException unused -> new AccessDeniedException(null, null, message);
                case HttpError refusal
                when refusal.is("InvalidObjectState")
                        || refusal.is("BlobArchived")
                        || refusal.is("BlobBeingRehydrated") ->
                    new ArchivedObject(failed + "it lies in an archive tier; have the provider restore or rehydrate it,"
                            + " and exempt this prefix from the lifecycle rule (" + e.getMessage() + ")");
                case HttpError refusal
                when refusal.is(401) || refusal.is(403) -> new AccessDeniedException(null, null, message);
                default -> new IOException(message);
            };
        }
    }
}
