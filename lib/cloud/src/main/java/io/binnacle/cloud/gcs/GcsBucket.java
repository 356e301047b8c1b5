package io.binnacle.cloud.gcs;

import com.google.api.client.http.ByteArrayContent;
import com.google.api.client.http.GenericUrl;
import com.google.api.client.http.HttpRequest;
import com.google.api.client.http.HttpRequestInitializer;
import com.google.api.client.http.HttpResponse;
import com.google.api.client.http.HttpResponseException;
import com.google.api.client.http.json.JsonHttpContent;
import com.google.api.client.json.gson.GsonFactory;
import com.google.api.client.util.DateTime;
import com.google.api.services.storage.Storage;
import com.google.api.services.storage.model.StorageObject;
import io.binnacle.base.Bytes;
import io.binnacle.cloud.bucket.Bucket;
import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.bucket.Pages;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.HttpError;
import io.binnacle.cloud.http.Retries;
import io.binnacle.cloud.http.Transport;
import io.binnacle.cloud.http.Urls;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A bucket of Google Cloud Storage. Thread-safe. */
public final class GcsBucket implements Bucket {
    /** The client copies what it sends in a single request. */
    private static final int SINGLE_REQUEST_BYTES_MAX = 2 << 20;

    private final String bucket;
    private final Transport transport;
    private final Retries retries;
    private final @Nullable HttpRequestInitializer login;
    private final Storage client;
    private final InstantSource clock;

    /** Checks the credentials' form. Sends no request. An endpoint without TLS is an emulator and gets no token. */
    public GcsBucket(BucketAccess access) throws IOException {
        Credentials credentials = access.credentials().withDefault("universe_domain", "googleapis.com");
        String root = access.endpoint(
                        credentials.get("serviceEndpoint", "https://storage." + credentials.word("universe_domain")))
                .replaceFirst("/storage/v1$", "");
        this.bucket = access.settings().container();
        this.clock = access.clock();
        this.transport = access.transport();
        this.retries = new Retries(access.firstPause(), GcsBucket::translate);
        this.login = root.startsWith("http:") ? null : GoogleLogin.of(access);
        this.client = new Storage.Builder(
                        new GoogleTransport(transport), GsonFactory.getDefaultInstance(), this::authorize)
                .setRootUrl(root)
                .setApplicationName("binnacle")
                .build();
    }

    private static @Nullable IOException translate(Exception thrown) {
        if (thrown instanceof HttpResponseException refused) {
            return new HttpError(refused.getStatusCode(), null, refused.getContent())
                    .retryAfter(refused.getHeaders().getRetryAfter());
        }
        // This is how the client's parser rejects a document.
        return thrown instanceof IllegalArgumentException ? foreignResponse() : null;
    }

    private static IOException foreignResponse() {
        return new IOException("the response is not from Google Cloud Storage; check the endpoint");
    }

    private void authorize(HttpRequest request) throws IOException {
        request.setLoggingEnabled(false).setNumberOfRetries(1); // with a new token
        if (login != null) login.initialize(request);
    }

    @Override
    public boolean put(String key, Bytes content) throws IOException {
        if (content.length() > SINGLE_REQUEST_BYTES_MAX) return begin(key).complete(content);
        StorageObject object = new StorageObject().setName(key).setMd5Hash(Body.md5Text(content));
        var media =
                new ByteArrayContent("application/octet-stream", content.array(), content.offset(), content.length());
        return retries.unless(refusal -> refusal.is(412), () -> {
                    Storage.Objects.Insert insert =
                            client.objects().insert(bucket, object, media).setIfGenerationMatch(0L);
                    insert.getMediaHttpUploader().setDirectUploadEnabled(true);
                    return insert.setDisableGZipContent(true).execute();
                })
                .isPresent();
    }

    @Override
    public Upload begin(String key) throws IOException {
        var url = new GenericUrl(client.getRootUrl() + "upload/storage/v1/b/" + Urls.encode(bucket)
                + "/o?uploadType=resumable&ifGenerationMatch=0");
        var object = new JsonHttpContent(client.getJsonFactory(), new StorageObject().setName(key));
        Optional<String> session = retries.unless(refusal -> refusal.is(412), () -> {
            HttpResponse response =
                    client.getRequestFactory().buildPostRequest(url, object).execute();
            response.ignore();
            String location = response.getHeaders().getLocation();
            if (location == null || !location.contains("/upload/")) throw foreignResponse();
            // Behind a private endpoint the store may name a host that the operator did not choose.
            return client.getRootUrl() + location.substring(location.indexOf("/upload/") + 1);
        });
        return new ResumableUpload(transport, retries, session.orElse(null), () -> exists(key));
    }

    private boolean exists(String key) throws IOException {
        return retries.unless(
                        refusal -> refusal.is(404),
                        () -> client.objects().get(bucket, key).execute())
                .isPresent();
    }

    @Override
    public Optional<Download> get(String key, @Nullable String range) throws IOException {
        return retries.unless(refusal -> refusal.is(404), () -> {
            Storage.Objects.Get get = client.objects().get(bucket, key);
            get.setReturnRawInputStream(true).getRequestHeaders().setRange(range);
            HttpResponse response = get.set("alt", "media").executeUnparsed();
            return new Download(
                    response.getContent(),
                    String.valueOf(response.getHeaders().getFirstHeaderStringValue("x-goog-generation")));
        });
    }

    @Override
    public List<StoredObject> list(String prefix, @Nullable String after) throws IOException {
        List<StoredObject> found = new ArrayList<>();
        Pages.<String>readAll(token -> {
            var page = retries.run(() -> client.objects()
                    .list(bucket)
                    .setPrefix(prefix)
                    .setStartOffset(after)
                    .setPageToken(token)
                    .setMaxResults(1000L)
                    .setFields("kind,nextPageToken,items(name,size,timeCreated,metadata)")
                    .execute());
            if (page == null || !"storage#objects".equals(page.getKind())) throw foreignResponse();
            for (StorageObject object : Objects.requireNonNullElse(page.getItems(), List.<StorageObject>of())) {
                if (Bucket.isExcluded(object.getMetadata())) continue;
                long bytes = object.getSize() == null ? 0 : object.getSize().longValue();
                found.add(new StoredObject(
                        object.getName(),
                        bytes,
                        Instant.ofEpochMilli(object.getTimeCreated().getValue())));
            }
            return page.getNextPageToken();
        });
        return found;
    }

    @Override
    public boolean delete(String key) throws IOException {
        try {
            retries.unless(
                    refusal -> refusal.is(404),
                    () -> client.objects().delete(bucket, key).executeUnparsed().parseAsString());
            return true;
        } catch (HttpError e) {
            if (e.is(403) && isRetained(key)) return false;
            throw e;
        }
    }

    /** A missing right and a hold are refused with the same status, but a hold shows on the object. */
    private boolean isRetained(String key) throws IOException {
        return retries.unless(
                        refusal -> refusal.is(403),
                        () -> client.objects().get(bucket, key).execute())
                .filter(object -> Boolean.TRUE.equals(object.getTemporaryHold())
                        || Boolean.TRUE.equals(object.getEventBasedHold())
                        || isAhead(object.getRetentionExpirationTime())
                        || (object.getRetention() != null
                                && isAhead(object.getRetention().getRetainUntilTime())))
                .isPresent();
    }

    private boolean isAhead(@Nullable DateTime time) {
        return time != null && time.getValue() > clock.millis();
    }
}
