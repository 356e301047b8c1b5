package io.binnacle.cloud;

import io.binnacle.base.Check;
import io.binnacle.base.text.GoQuote;
import io.binnacle.cloud.bucket.Bucket;
import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.bucket.CloudSettings;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.http.HttpError;
import io.binnacle.cloud.http.Retries;
import io.binnacle.objects.BulkOutput;
import io.binnacle.objects.ObjectNames;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The objects under one prefix of a provider's bucket. Each operation reads the credentials again. Thread-safe. */
public final class CloudStore implements ObjectStore {
    private record Connection(BucketAccess access, Bucket bucket) {}

    private final Provider provider;
    private final Duration firstPause;
    private final InstantSource clock;
    private volatile CloudSettings settings;
    /** The settings whose prefix has a leading slash, until a listing has shown whether that counts. */
    private @Nullable CloudSettings slashed;

    private volatile @Nullable Connection connection;
    private volatile boolean closed;

    CloudStore(Provider provider, CloudSettings settings, Duration firstPause, InstantSource clock) throws IOException {
        String container = settings.container();
        if (container.isEmpty()) throw new IOException("storage container name not specified");
        if (!ObjectNames.isValid(container) || container.contains("/")) {
            throw new IOException(GoQuote.quote(container) + " is not a bucket's name; a path belongs in the prefix");
        }
        if (settings.machineLogin()
                && !List.of(Provider.S3, Provider.GCS, Provider.ABS).contains(provider)) {
            throw new IOException("only S3, GCS and ABS have a machine login");
        }
        this.provider = provider;
        this.firstPause = firstPause;
        this.clock = clock;
        this.slashed = settings.prefix().startsWith("/") ? settings : null;
        this.settings = settings.under(settings.prefix().replaceFirst("^/", ""));
        bucket(settings);
    }

    /** Reads and checks the credentials. Sends no request. */
    public static ObjectStore open(Provider provider, CloudSettings settings) throws IOException {
        return new CloudStore(provider, settings, Retries.FIRST_PAUSE, InstantSource.system());
    }

    /** A replaced transport stays open for the transfers that use it. */
    private synchronized Bucket bucket(CloudSettings wanted) throws IOException {
        if (closed) throw new IOException("the store is closed");
        Credentials credentials = new CredentialSearch(wanted).find(provider);
        Connection known = connection;
        if (known == null
                || !known.access.credentials().equals(credentials)
                || !known.access.settings().equals(wanted)) {
            var access = BucketAccess.open(wanted, credentials, firstPause, clock);
            known = new Connection(access, provider.connect(access));
            connection = known;
        }
        return known.bucket;
    }

    /** Some servers keep a leading slash in a key; others drop it, and then list nothing under it. */
    private synchronized String keyPrefix() throws IOException {
        if (slashed != null && hasKeys(slashed)) settings = slashed;
        slashed = null;
        return settings.keyPrefix();
    }

    /** Whether any key begins with the prefix. None does if the store rejects the prefix as malformed. */
    private boolean hasKeys(CloudSettings candidate) throws IOException {
        String prefix = candidate.keyPrefix();
        return call("list", "").run(() -> {
            try {
                return bucket(candidate).list(prefix, null).stream()
                        .anyMatch(object -> object.name().startsWith(prefix));
            } catch (HttpError e) {
                if (e.is(400)) return false;
                throw e;
            }
        });
    }

    @Override
    public boolean create(String name, Content content) throws IOException {
        String key = key(name);
        StoreCall operation = call("write", name);
        try (var writer = new PartWriter(operation.run(() -> bucket(settings)), key, settings)) {
            content.writeTo(new BulkOutput() {
                @Override
                protected int writeSome(byte[] bytes, int offset, int length) throws IOException {
                    return operation.run(() -> writer.append(bytes, offset, length));
                }
            });
            return operation.run(writer::complete);
        }
    }

    @Override
    public InputStream read(String name, long offset) throws IOException {
        Check.that(offset >= 0, "an offset is not negative");
        String key = key(name);
        return new ResumingInput(
                range -> bucket(settings).get(key, range), offset, new Retries(firstPause), call("read", name));
    }

    @Override
    public List<StoredObject> list(String folder, String after) throws IOException {
        String base = keyPrefix();
        String prefix = base + ObjectNames.checkedFolder(folder);
        String start = after.compareTo(folder) > 0 ? base + after : null;
        return call("list", folder).run(() -> bucket(settings).list(prefix, start)).stream()
                .filter(object -> object.name().startsWith(prefix))
                .map(found -> new StoredObject(found.name().substring(base.length()), found.bytes(), found.created()))
                .filter(object -> object.name().compareTo(after) > 0 && ObjectNames.isValid(object.name()))
                .sorted(Comparator.comparing(StoredObject::name))
                .toList();
    }

    @Override
    public boolean delete(String name) throws IOException {
        String key = key(name);
        return call("delete", name).run(() -> bucket(settings).delete(key));
    }

    @Override
    public List<String> limits() throws IOException {
        return bucket(settings).limits();
    }

    private String key(String name) throws IOException {
        return keyPrefix() + ObjectNames.checked(name);
    }

    private StoreCall call(String action, String name) {
        return new StoreCall(action, location() + "/" + name);
    }

    @Override
    public String location() {
        String root =
                provider.name().toLowerCase(Locale.ROOT) + "://" + settings.container() + "/" + settings.keyPrefix();
        return root.substring(0, root.length() - 1);
    }

    @Override
    public void close() {
        closed = true;
        Connection known = connection;
        if (known != null) known.access.transport().close();
    }
}
