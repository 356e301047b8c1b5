package io.binnacle.cloud.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.base.Bytes;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.http.Body;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;

/** The operator's key for encryption by the store (SSE-C), if the credentials have one. Immutable. */
final class CustomerKey {
    private static final int KEY_BYTES = 32;
    private static final String ALGORITHM = "AES256";
    private static final String HEADER = "x-amz-server-side-encryption-customer-";

    private final Map<String, String> headers = new HashMap<>();

    CustomerKey(Credentials credentials) throws IOException {
        if (!credentials.has("sseCustomerKey") && !credentials.has("sseCustomerAlgorithm")) return;
        if (!credentials.get("sseCustomerAlgorithm", ALGORITHM).equals(ALGORITHM)) {
            throw credentials.invalid("sseCustomerAlgorithm must be " + ALGORITHM);
        }
        String text = credentials.get("sseCustomerKey");
        byte[] key = text.matches("[A-Za-z0-9+/]{43}=") ? Base64.getDecoder().decode(text) : text.getBytes(UTF_8);
        if (key.length != KEY_BYTES) throw credentials.invalid("sseCustomerKey must be 32 bytes, raw or in base64");
        headers.put(HEADER + "algorithm", ALGORITHM);
        headers.put(HEADER + "key", Base64.getEncoder().encodeToString(key));
        headers.put(HEADER + "key-MD5", Body.md5Text(Bytes.of(key)));
    }

    /** For every request that reads or writes an object's content. */
    void addTo(AwsRequestOverrideConfiguration.Builder request) {
        headers.forEach(request::putHeader);
    }
}
