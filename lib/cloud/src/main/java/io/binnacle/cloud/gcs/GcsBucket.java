package io.binnacle.cloud.gcs;

import com.google.api.client.http.ByteArrayContent;
import com.google.api.client.http.GenericUrl;
import com.google.api.client.http.HttpBackOffIOExceptionHandler;
import com.google.api.client.http.HttpBackOffUnsuccessfulResponseHandler;
import com.google.api.client.http.HttpRequest;
import com.google.api.client.http.HttpRequestFactory;
import com.google.api.client.http.HttpRequestInitializer;
import com.google.api.client.http.HttpResponse;
import com.google.api.client.http.HttpResponseException;
import com.google.api.client.http.HttpUnsuccessfulResponseHandler;
import com.google.api.client.http.json.JsonHttpContent;
import com.google.api.client.json.gson.GsonFactory;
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

    private static final int INCOMPLETE = 308;
    private static final String SERVICE = "from Google Cloud Storage";

    private final String bucket;
    private final Retries retries;
    private final Storage client;
    private final HttpRequestFactory downloads;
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
        HttpRequestInitializer each = request -> prepare(request, login, access.firstPause());
        this.downloads = new GoogleTransport(access.transport(), true).createRequestFactory(each);
        this.client = new Storage.Builder(new GoogleTransport(access.transport(), false), new GsonFactory(), each)
                .setRootUrl(root)
                .setApplicationName("binnacle")
                .build();
    }

    private static @Nullable IOException translate(Exception thrown) {
        if (thrown instanceof HttpResponseException refused) {
            return new HttpError(refused.getStatusCode(), null, refused.getContent());
        }
        // This is how the client's parser rejects a document.
        return thrown instanceof IllegalArgumentException ? HttpError.foreign(SERVICE) : null;
    }

    /** Turns on the client's retries. They share one handler with the login, which replaces a rejected token. */
    private static void prepare(HttpRequest request, HttpRequestInitializer login, Duration firstPause)
            throws IOException {
        login.initialize(request);
        var renewal = request.getUnsuccessfulResponseHandler();
        var pauses = new ExponentialBackOff.Builder()
                .setInitialIntervalMillis((int) firstPause.toMillis())
                .setMultiplier(2)
                .setMaxElapsedTimeMillis(Integer.MAX_VALUE)
                .build();
        var refusals = new HttpBackOffUnsuccessfulResponseHandler(pauses)
                .setBackOffRequired(response -> HttpError.TRANSIENT_STATUSES.contains(response.getStatusCode())
                        || (response.getStatusCode() == INCOMPLETE && isShort(response)));
        HttpUnsuccessfulResponseHandler handler =
                (sent, response, mayRepeat) -> refusals.handleResponse(sent, response, mayRepeat)
                        || (mayRepeat && renewal != null && renewal.handleResponse(sent, response, true));
        request.setLoggingEnabled(false)
                .setNumberOfRetries(Retries.ATTEMPTS - 1)
                .setIOExceptionHandler(new HttpBackOffIOExceptionHandler(pauses))
                .setInterceptor(sent -> sent.setUnsuccessfulResponseHandler(handler)); // a renewal puts its own back
    }

    @Override
    public boolean put(String key, Bytes content) throws IOException {
        if (content.length() > SINGLE_REQUEST_BYTES_MAX) return begin(key).complete(content);
        StorageObject object = new StorageObject().setName(key).setMd5Hash(Body.md5Text(content));
        var insert = client.objects().insert(bucket, object, media(content)).setIfGenerationMatch(0L);
        insert.setDisableGZipContent(true).getMediaHttpUploader().setDirectUploadEnabled(true);
        return retries.unless(412, insert::execute).isPresent();
    }

    /** The client's own uploader pulls from a stream, and takes any end of it for the end of the object. */
    @Override
    public Upload begin(String key) throws IOException {
        var url = new GenericUrl(client.getRootUrl() + "upload/storage/v1/b/" + Urls.encode(bucket)
                + "/o?uploadType=resumable&ifGenerationMatch=0");
        var object = new JsonHttpContent(client.getJsonFactory(), new StorageObject().setName(key));
        Optional<String> session = retries.unless(412, () -> {
            HttpResponse started =
                    client.getRequestFactory().buildPostRequest(url, object).execute();
            String location = started.getHeaders().getLocation();
            if (location == null || !location.contains("/upload/")) throw HttpError.foreign(SERVICE);
            // Behind a private endpoint the store may name a host that the operator did not choose.
            return client.getRootUrl() + location.substring(location.indexOf("/upload/") + 1);
        });
        return new Upload() { // there is no session if the key was taken at the start
            private final CRC32C checksum = new CRC32C();
            private long sentBytes;

            @Override
            public void add(Bytes part) throws IOException {
                checksum.update(part.asByteBuffer());
                if (session.isPresent()) retries.run(() -> send(session.get(), part, sentBytes, null));
                sentBytes += part.length();
            }

            @Override
            public boolean complete(Bytes last) throws IOException {
                checksum.update(last.asByteBuffer());
                var crc = ByteBuffer.allocate(Integer.BYTES).putInt((int) checksum.getValue());
                String hash = "crc32c=" + Base64.getEncoder().encodeToString(crc.array());
                try {
                    if (session.isPresent()) retries.run(() -> send(session.get(), last, sentBytes, hash));
                    return session.isPresent();
                } catch (HttpError e) {
                    // A session may end with an attempt that succeeded, but whose response was lost.
                    if (e.is(412) || (e.is(404) && metadata(key, 404).isPresent())) return false;
                    throw e;
                }
            }
        };
    }

    /** A part can be repeated whole, because the store skips the bytes that it has. The last has the object's hash. */
    private HttpResponse send(String session, Bytes part, long offset, @Nullable String hash) throws IOException {
        boolean last = hash != null;
        long end = offset + part.length();
        HttpRequest request = client.getRequestFactory().buildPutRequest(new GenericUrl(session), media(part));
        request.getHeaders()
                .setContentRange("bytes " + offset + "-" + (end - 1) + "/" + (last ? end : "*"))
                .set("X-Goog-Hash", hash);
        HttpResponse response = request.setThrowExceptionOnExecuteError(false).execute();
        boolean accepted = response.isSuccessStatusCode() || (!last && response.getStatusCode() == INCOMPLETE);
        if (!accepted) throw new HttpResponseException(response);
        if (!last && isShort(response)) throw new IOException("the store kept only some of a part");
        return response;
    }

    private static ByteArrayContent media(Bytes bytes) {
        return new ByteArrayContent("application/octet-stream", bytes.array(), bytes.offset(), bytes.length());
    }

    /** Whether the range that the store has kept ends before that of the part that was sent. */
    private static boolean isShort(HttpResponse response) {
        String sent = String.valueOf(response.getRequest().getHeaders().getContentRange());
        String kept = response.getHeaders().getRange();
        return kept == null || !sent.contains(kept.replaceFirst(".*-", "-") + "/");
    }

    private Optional<StorageObject> metadata(String key, int statusIfNone) throws IOException {
        return retries.unless(statusIfNone, client.objects().get(bucket, key)::execute);
    }

    @Override
    public Optional<Download> get(String key, @Nullable String range) throws IOException {
        GenericUrl url = client.objects().get(bucket, key).setAlt("media").buildHttpRequestUrl();
        return retries.unless(404, () -> {
            HttpRequest request = downloads.buildGetRequest(url).setResponseReturnRawInputStream(true);
            request.getHeaders().setRange(range);
            HttpResponse response = request.execute();
            String generation = response.getHeaders().getFirstHeaderStringValue("x-goog-generation");
            return new Download(response.getContent(), generation);
        });
    }

    @Override
    public List<StoredObject> list(String prefix, @Nullable String after) throws IOException {
        return Pages.<String, StoredObject>readAll((token, found) -> {
            var page = retries.run(() -> client.objects()
                    .list(bucket)
                    .setPrefix(prefix)
                    .setStartOffset(after)
                    .setPageToken(token)
                    .setMaxResults(1000L)
                    .setFields("kind,nextPageToken,items(name,size,timeCreated,metadata)")
                    .execute());
            if (page == null || !"storage#objects".equals(page.getKind())) throw HttpError.foreign(SERVICE);
            for (StorageObject object : Objects.requireNonNullElse(page.getItems(), List.<StorageObject>of())) {
                if (Bucket.isExcluded(object.getMetadata())) continue;
                long bytes = object.getSize() == null ? 0 : object.getSize().longValue();
                Instant created = Instant.ofEpochMilli(object.getTimeCreated().getValue());
                found.add(new StoredObject(object.getName(), bytes, created));
            }
            return page.getNextPageToken();
        });
    }

    @Override
    public boolean delete(String key) throws IOException {
        try {
            retries.unless(404, client.objects().delete(bucket, key)::executeUnparsed);
            return true;
        } catch (HttpError e) {
            if (e.is(403) && isRetained(key)) return false;
            throw e;
        }
    }

    /** A missing right and a hold are refused with the same status, but a hold shows on the object. */
    private boolean isRetained(String key) throws IOException {
        return metadata(key, 403)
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
