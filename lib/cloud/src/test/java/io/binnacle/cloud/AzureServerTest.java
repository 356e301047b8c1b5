package io.binnacle.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.azure.storage.blob.BlobContainerClient;
import io.binnacle.base.Check;
import io.binnacle.cloud.azure.AzureAdmin;
import io.binnacle.objects.ObjectStore;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

@StoresTest
final class AzureServerTest extends ServerContract {
    private @Nullable BlobContainerClient admin;

    AzureServerTest() {
        super(Provider.ABS, "/" + AzureAdmin.ACCOUNT);
    }

    @Override
    StoreServer start(Path folder) throws Exception {
        return new StoreServer(
                folder,
                "azurite/node_modules/.bin/azurite-blob",
                "--blobHost=127.0.0.1",
                "--blobPort=PORT",
                "--inMemoryPersistence",
                "--skipApiVersionCheck",
                "--disableTelemetry",
                "--silent");
    }

    @Override
    void prepare() throws IOException {
        setup.credentials("AZURE", "storageAccount=" + AzureAdmin.ACCOUNT, "storageKey=" + AzureAdmin.KEY);
        admin = AzureAdmin.create(direct, server.url(), setup.container);
    }

    @Override
    void plant(List<String> keys) {
        for (String key : keys) {
            Check.present(admin).getBlobClient(key).getAppendBlobClient().create();
        }
    }

    @Test
    void aTagExcludesAnObjectIfItMayBeRead() throws IOException {
        plant(List.of("p/a", "p/b"));
        Check.present(admin).getBlobClient("p/a").setTags(Map.of("x-etcd-snapshot-exclude", "true"));
        assertThat(names(open("p"), "", "")).containsExactly("b");

        byte[] denied = Gateway.reply(403, "", "x-ms-error-code: AuthorizationPermissionMismatch");
        Gateway gateway =
                setup.gateway((request, unused) -> request.target().contains("tags") ? denied : forward(request));
        assertThat(names(through(gateway), "", "")).containsExactly("a", "b");
        assertThat(setup.warnings).hasSize(1);
    }

    @Test
    void aRetainedObjectIsReportedAsProtected() throws IOException {
        assertThat(deleteAnsweredWith(Gateway.reply(409, "", "x-ms-error-code: BlobImmutableDueToPolicy")))
                .isFalse();
    }

    @Test
    void aWrongKeyIsDeniedUntilItsFileIsCorrected() throws IOException {
        setup.credentials("AZURE", "storageKey=AAAA");
        ObjectStore store = open("p");
        assertThatThrownBy(() -> store.list("", "")).isInstanceOf(AccessDeniedException.class);
        setup.credentials("AZURE", "storageKey=" + AzureAdmin.KEY);
        assertWorks(store, 10);
    }
}
