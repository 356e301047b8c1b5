package io.binnacle.cloud;

import io.binnacle.base.Check;
import io.binnacle.base.text.GoQuote;
import io.binnacle.cloud.bucket.CloudSettings;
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

/** The objects under one prefix of a provider's bucket. Thread-safe. */
public final class CloudStore implements ObjectStore {
    private final CloudSettings settings;
    private final BucketConnector connector;
    private final Retries retries;
    private final String root;

    private CloudStore(Provider provider, CloudSettings settings, Duration firstPause, InstantSource clock)
            throws IOException {
        String container = settings.container();
        if (container.isEmpty()) throw new IOException("storage container name not specified");
        if (!ObjectNames.isValid(container) || container.contains("/")) {
            throw new IOException(GoQuote.quote(container) + " is not a bucket's name; a path belongs in the prefix");
        }
        if (settings.machineLogin() && !provider.hasMachineLogin()) {
            throw new IOException("only S3, GCS and ABS have a machine login");
        }
        this.settings = settings;
        this.connector = new BucketConnector(provider, settings, firstPause, clock);
        this.retries = new Retries(firstPause);
        this.root = provider.name().toLowerCase(Locale.ROOT) + "://" + container + "/" + settings.keyPrefix();
        connector.bucket();
    }

    /** Reads and checks the credentials. Sends no request. */
    public static ObjectStore open(Provider provider, CloudSettings settings) throws IOException {
        return open(provider, settings, Retries.FIRST_PAUSE, InstantSource.system());
    }

    static ObjectStore open(Provider provider, CloudSettings settings, Duration firstPause, InstantSource clock)
            throws IOException {
        var store = new CloudStore(provider, settings, firstPause, clock);
        if (!settings.prefix().startsWith("/")) return store;
        return new LeadingSlash(
                store, new CloudStore(provider, settings.under(settings.prefix().substring(1)), firstPause, clock));
    }

    @Override
    public boolean create(String name, Content content) throws IOException {
        String key = key(name);
        var operation = new StoreCall("write", root + name);
        try (var writer = new PartWriter(operation.run(connector::bucket), key, settings)) {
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
                range -> connector.bucket().get(key, range), offset, retries, new StoreCall("read", root + name));
    }

    @Override
    public List<StoredObject> list(String folder, String after) throws IOException {
        String base = settings.keyPrefix();
        String prefix = base + ObjectNames.checkedFolder(folder);
        String start = after.compareTo(folder) > 0 ? base + after : null;
        return new StoreCall("list", root + folder)
                .run(() -> connector.bucket().list(prefix, start)).stream()
                        .filter(object -> object.name().startsWith(prefix))
                        .map(object -> new StoredObject(
                                object.name().substring(base.length()), object.bytes(), object.created()))
                        .filter(object -> object.name().compareTo(after) > 0 && ObjectNames.isValid(object.name()))
                        .sorted(Comparator.comparing(StoredObject::name))
                        .toList();
    }

    /** Whether any key begins with the prefix. None does if the store rejects the prefix as malformed. */
    boolean hasKeys() throws IOException {
        String prefix = settings.keyPrefix();
        return new StoreCall("list", root).run(() -> {
            try {
                return connector.bucket().list(prefix, null).stream()
                        .anyMatch(object -> object.name().startsWith(prefix));
            } catch (HttpError e) {
                if (e.is(400)) return false;
                throw e;
            }
        });
    }

    @Override
    public boolean delete(String name) throws IOException {
        String key = key(name);
        return new StoreCall("delete", root + name).run(() -> connector.bucket().delete(key));
    }

    @Override
    public List<String> limits() throws IOException {
        return connector.bucket().limits();
    }

    private String key(String name) throws IOException {
        return settings.keyPrefix() + ObjectNames.checked(name);
    }

    @Override
    public String location() {
        return root.substring(0, root.length() - 1);
    }

    @Override
    public void close() {
        connector.close();
    }
}
