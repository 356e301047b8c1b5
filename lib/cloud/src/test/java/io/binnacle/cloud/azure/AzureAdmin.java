package io.binnacle.cloud.azure;

import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.common.StorageSharedKeyCredential;
import io.binnacle.cloud.http.Transport;

/** Gives tests the plain client, for the account that Azurite has built in. */
public final class AzureAdmin {
    public static final String ACCOUNT = "devstoreaccount1";
    /** Published in Azurite's manual; it opens nothing else. */
    public static final String KEY =
            "Eby8vdM02xNOcqFlqUwJPLlmEtlCDXJ1OUzFT50uSRZ6IFsuFq2UVErCz4I6tq/K1SZFPTOtr/KBHBeksoGMGw==";

    private AzureAdmin() {}

    public static BlobContainerClient create(Transport transport, String server, String container) {
        return new BlobServiceClientBuilder()
                .endpoint(server + "/" + ACCOUNT)
                .credential(new StorageSharedKeyCredential(ACCOUNT, KEY))
                .httpClient(new AzureTransport(transport))
                .buildClient()
                .createBlobContainer(container);
    }
}
