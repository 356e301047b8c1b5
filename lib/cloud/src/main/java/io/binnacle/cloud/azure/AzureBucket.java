package io.binnacle.cloud.azure;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.azure.core.credential.AzureSasCredential;
import com.azure.core.exception.AzureException;
import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpMethod;
import com.azure.core.http.HttpPipelineBuilder;
import com.azure.core.http.HttpPipelineCallContext;
import com.azure.core.http.HttpRequest;
import com.azure.core.http.HttpResponse;
import com.azure.core.http.policy.AddDatePolicy;
import com.azure.core.http.policy.AzureSasCredentialPolicy;
import com.azure.core.http.policy.ExponentialBackoff;
import com.azure.core.http.policy.HttpPipelinePolicy;
import com.azure.core.http.policy.HttpPipelineSyncPolicy;
import com.azure.core.http.policy.RetryPolicy;
import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.blob.BlobServiceVersion;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobListDetails;
import com.azure.storage.blob.models.BlobRequestConditions;
import com.azure.storage.blob.models.ListBlobsOptions;
import com.azure.storage.blob.options.BlockBlobSimpleUploadOptions;
import com.azure.storage.blob.options.BlockBlobStageBlockOptions;
import com.azure.storage.blob.specialized.BlockBlobClient;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.azure.storage.common.policy.StorageSharedKeyCredentialPolicy;
import io.binnacle.base.Bytes;
import io.binnacle.cloud.bucket.Bucket;
import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.bucket.Pages;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.BrokenTransfer;
import io.binnacle.cloud.http.HttpError;
import io.binnacle.cloud.http.Retries;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A container of Azure Blob Storage. Thread-safe. */
public final class AzureBucket implements Bucket {
    /** The first version that can start a listing at a name. The SDK's default may not have reached every region. */
    private static final BlobServiceVersion VERSION = BlobServiceVersion.V2026_02_06;

    private static final String SERVICE = "from Azure Blob Storage";

    private final BlobServiceVersion version;
    private final BlobContainerClient container;
    private final Retries retries;
    private final Consumer<String> warnings;
    private final AtomicBoolean tagsReadable = new AtomicBoolean(true);

    /** Checks the credentials' form. Sends no request. */
    public AzureBucket(BucketAccess access) throws IOException {
        Credentials credentials = access.credentials().withDefault("domain", "blob.core.windows.net");
        String own = access.settings().endpointOr(credentials.get("serviceEndpoint", ""));
        if (own.isEmpty()) own = "https://" + credentials.word("storageAccount") + "." + credentials.word("domain");
        String endpoint = access.endpoint(own);
        var pipeline = new HttpPipelineBuilder()
                .httpClient(new AzureTransport(access.transport()))
                .policies(policies(access, endpoint))
                .build();
        this.warnings = access.settings().environment().warnings();
        this.retries =
                Retries.leftToClient(thrown -> thrown instanceof AzureException ? HttpError.foreign(SERVICE) : null);
        String wanted = credentials.get("apiVersion", VERSION.getVersion());
        this.version = Arrays.stream(BlobServiceVersion.values())
                .filter(each -> each.getVersion().equals(wanted))
                .findFirst()
                .orElseThrow(() -> credentials.invalid("apiVersion must be a version of the API, such as 2019-07-07"));
        this.container = new BlobServiceClientBuilder()
                .endpoint(endpoint)
                .pipeline(pipeline)
                .serviceVersion(version)
                .buildClient()
                .getBlobContainerClient(access.settings().container());
    }

    /** A signature covers the date, so it is made for each attempt. A login has retries of its own. */
    private static HttpPipelinePolicy[] policies(BucketAccess access, String endpoint) throws IOException {
        var retry =
                new RetryPolicy(new ExponentialBackoff(Retries.ATTEMPTS - 1, access.firstPause(), Retries.PAUSE_MAX) {
                    @Override
                    public boolean shouldRetryException(Throwable thrown) {
                        return thrown instanceof BrokenTransfer;
                    }
                });
        Credentials credentials = access.credentials();
        if (!access.settings().machineLogin() && (credentials.has("storageKey") || credentials.has("sasToken"))) {
            return new HttpPipelinePolicy[] {new Refusals(), retry, new AddDatePolicy(), signature(credentials)};
        }
        var login = new AzureLogin(access);
        if (!endpoint.startsWith("https:")) throw new IOException("a login by token needs an https endpoint");
        return new HttpPipelinePolicy[] {new Refusals(), login, retry, new AddDatePolicy()};
    }

    /** Throws a refusal with the code from its header, whichever way the SDK would have reported it. */
    private static final class Refusals extends HttpPipelineSyncPolicy {
        @Override
        protected HttpResponse afterReceivedResponse(HttpPipelineCallContext call, HttpResponse response) {
            if (response.getStatusCode() >= 300) {
                String code = response.getHeaderValue(HttpHeaderName.fromString("x-ms-error-code"));
                String text = response.getBodyAsBinaryData().toString().replaceAll("<[^<>]*>", " ");
                throw new UncheckedIOException(new HttpError(response.getStatusCode(), code, text));
            }
            if (response.getHeaderValue(HttpHeaderName.X_MS_REQUEST_ID) != null) return response;
            response.close();
            throw new UncheckedIOException(HttpError.foreign(SERVICE)); // the SDK would read it as an empty listing
        }
    }

    private static HttpPipelinePolicy signature(Credentials credentials) throws IOException {
        if (!credentials.has("storageKey")) {
            String signature = credentials.get("sasToken");
            if (!signature.matches("[\\w%&=?.:+/,~-]+")) throw credentials.invalid("sasToken must be a URL's query");
            return new AzureSasCredentialPolicy(new AzureSasCredential(signature), false);
        }
        String key = credentials.get("storageKey");
        if (key.length() % 4 != 0 || !key.matches("[A-Za-z0-9+/]+={0,2}")) {
            throw credentials.invalid("storageKey must be base64");
        }
        return new StorageSharedKeyCredentialPolicy(
                new StorageSharedKeyCredential(credentials.get("storageAccount"), key));
    }

    private BlockBlobClient blob(String key) {
        return container.getBlobClient(key).getBlockBlobClient();
    }

    private static BinaryData data(Bytes bytes) {
        return BinaryData.fromStream(Body.stream(bytes), (long) bytes.length());
    }

    private static boolean isTaken(HttpError refusal) {
        return refusal.is("BlobAlreadyExists") || refusal.is("ConditionNotMet") || isRetained(refusal);
    }

    private static boolean isRetained(HttpError refusal) {
        return refusal.is("BlobImmutableDueToPolicy") || refusal.is("BlobImmutableDueToLegalHold");
    }

    @Override
    public boolean put(String key, Bytes content) throws IOException {
        var upload = new BlockBlobSimpleUploadOptions(data(content))
                .setContentMd5(Body.md5(content))
                .setRequestConditions(new BlobRequestConditions().setIfNoneMatch("*"));
        return retries.unless(AzureBucket::isTaken, () -> blob(key).uploadWithResponse(upload, null, Context.NONE))
                .isPresent();
    }

    /** All writers of a name share its uncommitted blocks, so their ids are random. */
    @Override
    public Upload begin(String key) {
        BlockBlobClient blob = blob(key);
        List<String> ids = new ArrayList<>();
        return new Upload() {
            @Override
            public void add(Bytes part) throws IOException {
                String id = Base64.getEncoder()
                        .encodeToString(UUID.randomUUID().toString().getBytes(UTF_8));
                var block = new BlockBlobStageBlockOptions(id, data(part)).setContentMd5(Body.md5(part));
                retries.run(() -> blob.stageBlockWithResponse(block, null, Context.NONE));
                ids.add(id);
            }

            @Override
            public boolean complete(Bytes last) throws IOException {
                add(last);
                try {
                    return retries.unless(AzureBucket::isTaken, () -> blob.commitBlockList(ids, /* overwrite= */ false))
                            .isPresent();
                } catch (HttpError e) {
                    // Another writer's commit discards our blocks.
                    if (e.is("InvalidBlockList")
                            && retries.unless(404, blob::getProperties).isPresent()) return false;
                    throw e;
                }
            }
        };
    }

    /** The SDK's own stream would buffer the object block by block, with a request for each. */
    @Override
    public Optional<Download> get(String key, @Nullable String range) throws IOException {
        return retries.unless(refusal -> refusal.is("BlobNotFound"), () -> {
            var request = new HttpRequest(HttpMethod.GET, blob(key).getBlobUrl())
                    .setHeader(HttpHeaderName.fromString("x-ms-version"), version.getVersion())
                    .setHeader(HttpHeaderName.CONTENT_LENGTH, "0") // the SDK signs a missing length wrongly
                    .setHeader(HttpHeaderName.RANGE, range);
            HttpResponse response = container.getHttpPipeline().sendSync(request, AzureTransport.DOWNLOAD);
            // Its getBodyAsInputStreamSync would pass every few kilobytes through Reactor.
            return new Download(
                    response.getBodyAsBinaryData().toStream(), response.getHeaderValue(HttpHeaderName.ETAG));
        });
    }

    /** Tags need a permission of their own, and some kinds of account have none. */
    @Override
    public List<StoredObject> list(String prefix, @Nullable String after) throws IOException {
        var options = new ListBlobsOptions().setPrefix(prefix).setMaxResultsPerPage(1000);
        if (version.compareTo(VERSION) >= 0) options.setStartFrom(after);
        if (tagsReadable.get()) {
            try {
                return listAll(options.setDetails(new BlobListDetails().setRetrieveTags(true)));
            } catch (HttpError e) {
                if (!e.is(400) && !e.is("AuthorizationPermissionMismatch")) throw e;
            }
        }
        List<StoredObject> found = listAll(options.setDetails(new BlobListDetails()));
        if (tagsReadable.getAndSet(false)) {
            warnings.accept("the store does not show the tags of blobs, so no tag can exclude one");
        }
        return found;
    }

    private List<StoredObject> listAll(ListBlobsOptions options) throws IOException {
        return Pages.<String, StoredObject>readAll((token, found) -> {
            var pages = container.listBlobs(options, token, null).iterableByPage();
            var page = retries.run(() -> pages.iterator().next());
            for (BlobItem item : page.getValue()) {
                if (Bucket.isExcluded(item.getTags())) continue;
                var blob = item.getProperties();
                Instant created = blob.getLastModified().toInstant();
                found.add(new StoredObject(item.getName(), blob.getContentLength(), created));
            }
            return page.getContinuationToken();
        });
    }

    @Override
    public boolean delete(String key) throws IOException {
        try {
            retries.run(() -> blob(key).deleteWithResponse(null, null, null, Context.NONE));
            return true;
        } catch (HttpError e) {
            // A snapshot or a lease is somebody's wish to keep the blob.
            if (isRetained(e) || e.is("SnapshotsPresent") || e.is("LeaseIdMissing")) return false;
            if (e.is("BlobNotFound")) return true;
            throw e;
        }
    }
}
