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
import com.azure.core.http.rest.PagedResponse;
import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.blob.BlobServiceVersion;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobItemProperties;
import com.azure.storage.blob.models.BlobListDetails;
import com.azure.storage.blob.models.BlobRequestConditions;
import com.azure.storage.blob.models.ListBlobsOptions;
import com.azure.storage.blob.options.BlockBlobCommitBlockListOptions;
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

    private final BlobServiceVersion version;
    private final BlobContainerClient container;
    private final Retries retries;
    private final Consumer<String> warnings;
    private final AtomicBoolean tagsReadable = new AtomicBoolean(true);

    /** Checks the credentials' form. Sends no request. */
    public AzureBucket(BucketAccess access) throws IOException {
        Credentials credentials = access.credentials().withDefault("domain", "blob.core.windows.net");
        String own = access.settings().endpoint().isEmpty()
                ? credentials.get("serviceEndpoint", "")
                : access.settings().endpoint();
        String endpoint = access.endpoint(
                own.isEmpty()
                        ? "https://" + credentials.word("storageAccount") + "." + credentials.word("domain")
                        : own);
        var pipeline = new HttpPipelineBuilder()
                .httpClient(new AzureTransport(access.transport()))
                .policies(policies(access, endpoint))
                .build();
        this.warnings = access.settings().environment().warnings();
        this.retries = Retries.leftToClient(thrown -> thrown instanceof AzureException ? foreignResponse() : null);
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
        HttpPipelinePolicy login = login(access, endpoint);
        return login instanceof AzureLogin
                ? new HttpPipelinePolicy[] {new Refusals(), login, retry, new AddDatePolicy()}
                : new HttpPipelinePolicy[] {new Refusals(), retry, new AddDatePolicy(), login};
    }

    /** Throws a refusal with the code from its header, whichever way the SDK would have reported it. */
    private static final class Refusals extends HttpPipelineSyncPolicy {
        @Override
        protected HttpResponse afterReceivedResponse(HttpPipelineCallContext call, HttpResponse response) {
            if (response.getStatusCode() >= 300) {
                throw new UncheckedIOException(new HttpError(
                        response.getStatusCode(),
                        response.getHeaderValue(HttpHeaderName.fromString("x-ms-error-code")),
                        response.getBodyAsBinaryData().toString().replaceAll("<[^<>]*>", " ")));
            }
            if (response.getHeaderValue(HttpHeaderName.X_MS_REQUEST_ID) != null) return response;
            response.close();
            throw new UncheckedIOException(foreignResponse()); // the SDK would read it as an empty listing
        }
    }

    private static IOException foreignResponse() {
        return new IOException("the response is not from Azure Blob Storage; check the endpoint");
    }

    private static HttpPipelinePolicy login(BucketAccess access, String endpoint) throws IOException {
        Credentials credentials = access.credentials();
        if (!access.settings().machineLogin() && !credentials.has("storageKey") && credentials.has("sasToken")) {
            String signature = credentials.get("sasToken");
            if (!signature.matches("[\\w%&=?.:+/,~-]+")) throw credentials.invalid("sasToken must be a URL's query");
            return new AzureSasCredentialPolicy(new AzureSasCredential(signature), false);
        }
        if (access.settings().machineLogin() || !credentials.has("storageKey")) {
            var login = new AzureLogin(access);
            if (!endpoint.startsWith("https:")) throw new IOException("a login by token needs an https endpoint");
            return login;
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
        return BinaryData.fromStream(Body.of(bytes).source().get(), (long) bytes.length());
    }

    private static BlobRequestConditions ifAbsent() {
        return new BlobRequestConditions().setIfNoneMatch("*");
    }

    private static boolean isTaken(HttpError refusal) {
        return refusal.is("BlobAlreadyExists") || refusal.is("ConditionNotMet") || isRetained(refusal);
    }

    private static boolean isRetained(HttpError refusal) {
        return refusal.is("BlobImmutableDueToPolicy") || refusal.is("BlobImmutableDueToLegalHold");
    }

    private static boolean isMissing(HttpError refusal) {
        return refusal.is("BlobNotFound");
    }

    @Override
    public boolean put(String key, Bytes content) throws IOException {
        byte[] md5 = Body.md5(content);
        return retries.unless(AzureBucket::isTaken, () -> {
                    var upload = new BlockBlobSimpleUploadOptions(data(content))
                            .setContentMd5(md5)
                            .setRequestConditions(ifAbsent());
                    return blob(key).uploadWithResponse(upload, null, Context.NONE);
                })
                .isPresent();
    }

    @Override
    public Upload begin(String key) {
        return new Blocks(blob(key));
    }

    /** All writers of a name share its uncommitted blocks, so their ids are random. */
    private final class Blocks implements Upload {
        private final BlockBlobClient blob;
        private final List<String> ids = new ArrayList<>();

        Blocks(BlockBlobClient blob) {
            this.blob = blob;
        }

        @Override
        public void add(Bytes part) throws IOException {
            String id = Base64.getEncoder()
                    .encodeToString(UUID.randomUUID().toString().getBytes(UTF_8));
            byte[] md5 = Body.md5(part);
            retries.run(() -> blob.stageBlockWithResponse(
                    new BlockBlobStageBlockOptions(id, data(part)).setContentMd5(md5), null, Context.NONE));
            ids.add(id);
        }

        @Override
        public boolean complete(Bytes last) throws IOException {
            add(last);
            var commit = new BlockBlobCommitBlockListOptions(ids).setRequestConditions(ifAbsent());
            try {
                retries.run(() -> blob.commitBlockListWithResponse(commit, null, Context.NONE));
                return true;
            } catch (HttpError e) {
                // Another writer's commit discards our blocks.
                if (isTaken(e) || (e.is("InvalidBlockList") && exists())) return false;
                throw e;
            }
        }

        private boolean exists() throws IOException {
            return retries.unless(AzureBucket::isMissing, blob::getProperties).isPresent();
        }

        @Override
        public void abort() {
            // Uncommitted blocks are invisible, and the store drops them after a week.
        }
    }

    /** The SDK's own stream would buffer the object block by block, with a request for each. */
    @Override
    public Optional<Download> get(String key, @Nullable String range) throws IOException {
        return retries.unless(AzureBucket::isMissing, () -> {
            var request = new HttpRequest(HttpMethod.GET, blob(key).getBlobUrl())
                    .setHeader(HttpHeaderName.fromString("x-ms-version"), version.getVersion())
                    .setHeader(HttpHeaderName.CONTENT_LENGTH, "0") // the SDK signs a missing length wrongly
                    .setHeader(HttpHeaderName.RANGE, range);
            HttpResponse response = container.getHttpPipeline().sendSync(request, AzureTransport.DOWNLOAD);
            return new Download(
                    response.getBodyAsBinaryData().toStream(),
                    String.valueOf(response.getHeaders().getValue(HttpHeaderName.ETAG)));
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
        List<StoredObject> found = new ArrayList<>();
        Pages.<String>readAll(token -> {
            PagedResponse<BlobItem> page = retries.run(() -> container
                    .listBlobs(options, token, null)
                    .iterableByPage()
                    .iterator()
                    .next());
            for (BlobItem item : page.getValue()) {
                if (Bucket.isExcluded(item.getTags())) continue;
                BlobItemProperties blob = item.getProperties();
                found.add(new StoredObject(
                        item.getName(),
                        blob.getContentLength(),
                        blob.getLastModified().toInstant()));
            }
            return page.getContinuationToken();
        });
        return found;
    }

    @Override
    public boolean delete(String key) throws IOException {
        try {
            retries.unless(AzureBucket::isMissing, () -> blob(key).deleteWithResponse(null, null, null, Context.NONE));
            return true;
        } catch (HttpError e) {
            // A snapshot or a lease is somebody's wish to keep the blob.
            if (isRetained(e) || e.is("SnapshotsPresent") || e.is("LeaseIdMissing")) return false;
            throw e;
        }
    }
}
