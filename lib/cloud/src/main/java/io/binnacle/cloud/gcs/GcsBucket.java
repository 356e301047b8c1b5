package io.binnacle.cloud.gcs;

import com.google.api.client.http.ByteArrayContent;
import com.google.api.client.http.GenericUrl;
import com.google.api.client.http.HttpBackOffIOExceptionHandler;
import com.google.api.client.http.HttpBackOffUnsuccessfulResponseHandler;
import com.google.api.client.http.HttpRequest;
import com.google.api.client.http.HttpRequestInitializer;
import com.google.api.client.http.HttpResponse;
import com.google.api.client.http.HttpResponseException;
import com.google.api.client.http.HttpUnsuccessfulResponseHandler;
import com.google.api.client.http.json.JsonHttpContent;
import com.google.api.client.json.gson.GsonFactory;
import com.google.api.client.util.BackOff;
import com.google.api.client.util.DateTime;
import com.google.api.client.util.ExponentialBackOff;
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
import io.binnacle.cloud.http.Urls;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** A bucket of Google Cloud Storage. Thread-safe. */
public final class GcsBucket implements Bucket {
    /** The client copies what it sends in a single request. */
    private static final int SINGLE_REQUEST_BYTES_MAX = 2 << 20;

    private final String bucket;
    private final Retries retries;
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
        this.retries = Retries.leftToClient(GcsBucket::translate);
        HttpRequestInitializer login = root.startsWith("http:") ? unused -> {} : GoogleLogin.of(access);
        this.client = new Storage.Builder(
                        new GoogleTransport(access.transport()),
                        GsonFactory.getDefaultInstance(),
                        request -> prepare(request, login, access.firstPause()))
                .setRootUrl(root)
                .setApplicationName("binnacle")
                .build();
    }

    private static @Nullable IOException translate(Exception thrown) {
        if (thrown instanceof HttpResponseException refused) {
            return new HttpError(refused.getStatusCode(), null, refused.getContent());
        }
        // This is how the client's parser rejects a document.
        return thrown instanceof IllegalArgumentException ? foreignResponse() : null;
    }

    private static IOException foreignResponse() {
        return new IOException("the response is not from Google Cloud Storage; check the endpoint");
    }

    /** Turns on the client's retries. They share one handler with the login, which replaces a rejected token. */
    private static void prepare(HttpRequest request, HttpRequestInitializer login, Duration firstPause)
            throws IOException {
        login.initialize(request);
        var renewal = request.getUnsuccessfulResponseHandler();
        BackOff pauses = new ExponentialBackOff.Builder()
                .setInitialIntervalMillis((int) firstPause.toMillis())
                .setMultiplier(2)
                .setMaxElapsedTimeMillis(Integer.MAX_VALUE)
                .build();
        var refusals = new HttpBackOffUnsuccessfulResponseHandler(pauses)
                .setBackOffRequired(response -> HttpError.isTransient(response.getStatusCode()));
        HttpUnsuccessfulResponseHandler handler = (sent, response, mayRepeat) -> {
            long askedMillis =
                    HttpError.pause(response.getHeaders().getRetryAfter()).toMillis();
            refusals.setSleeper(millis -> Thread.sleep(Math.max(millis, askedMillis)));
            return refusals.handleResponse(sent, response, mayRepeat)
                    || (mayRepeat && renewal != null && renewal.handleResponse(sent, response, true));
        };
        request.setLoggingEnabled(false)
                .setNumberOfRetries(Retries.ATTEMPTS - 1)
                .setIOExceptionHandler(new HttpBackOffIOExceptionHandler(pauses))
                .setInterceptor(sent -> sent.setUnsuccessfulResponseHandler(handler)); // a renewal puts its own back
    }

    @Override
    public boolean put(String key, Bytes content) throws IOException {
        if (content.length() > SINGLE_REQUEST_BYTES_MAX) return begin(key).complete(content);
        StorageObject object = new StorageObject().setName(key).setMd5Hash(Body.md5Text(content));
        return retries.unless(refusal -> refusal.is(412), () -> {
                    Storage.Objects.Insert insert = client.objects()
                            .insert(bucket, object, media(content))
                            .setIfGenerationMatch(0L);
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
            String location = client.getRequestFactory()
                    .buildPostRequest(url, object)
                    .execute()
                    .getHeaders()
                    .getLocation();
            if (location == null || !location.contains("/upload/")) throw foreignResponse();
            // Behind a private endpoint the store may name a host that the operator did not choose.
            return client.getRootUrl() + location.substring(location.indexOf("/upload/") + 1);
        });
        return new Session(key, session.orElse(null));
    }

    private static ByteArrayContent media(Bytes bytes) {
        return new ByteArrayContent("application/octet-stream", bytes.array(), bytes.offset(), bytes.length());
    }

    /** The client's own uploader pulls from a stream, and takes any end of it for the end of the object. */
    private final class Session implements Upload {
        private final String key;
        private final @Nullable String url;
        private final CRC32C checksum = new CRC32C();
        private long sentBytes;

        /** There is no URL if the key was taken at the start. */
        Session(String key, @Nullable String url) {
            this.key = key;
            this.url = url;
        }

        @Override
        public void add(Bytes part) throws IOException {
            if (url != null) send(url, part, false);
        }

        @Override
        public boolean complete(Bytes last) throws IOException {
            if (url == null) return false;
            try {
                send(url, last, true);
                return true;
            } catch (HttpError e) {
                // A session may end with an attempt that succeeded, but whose response was lost.
                if (e.is(412) || (e.is(404) && exists(key))) return false;
                throw e;
            }
        }

        /** A part can be repeated whole, because the store skips the bytes that it already has. */
        private void send(String target, Bytes part, boolean last) throws IOException {
            checksum.update(part.array(), part.offset(), part.length());
            long end = sentBytes + part.length();
            String crc = Base64.getEncoder()
                    .encodeToString(ByteBuffer.allocate(Integer.BYTES)
                            .putInt((int) checksum.getValue())
                            .array());
            retries.run(() -> {
                HttpRequest request = client.getRequestFactory().buildPutRequest(new GenericUrl(target), media(part));
                request.getHeaders()
                        .setContentRange("bytes " + sentBytes + "-" + (end - 1) + "/" + (last ? end : "*"))
                        .set("X-Goog-Hash", last ? "crc32c=" + crc : null);
                return request.execute();
            });
            sentBytes = end;
        }

        @Override
        public void abort() {
            // An unfinished session is invisible, and the store drops it after a week.
        }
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
                    () -> client.objects().delete(bucket, key).executeUnparsed());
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
