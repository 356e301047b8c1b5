package io.binnacle.cloud.azure;

import io.binnacle.cloud.bucket.Credentials;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Azure's way to give an account, its login and its address in one variable. */
public final class ConnectionString {
    private ConnectionString() {}

    /** Reads {@code Name=value;Name=value}, and leaves out what concerns other services. */
    public static Credentials parse(String text) {
        Map<String, String> values = new HashMap<>();
        for (String setting : text.split(";", -1)) {
            String[] pair = setting.strip().split("=", 2);
            if (pair.length < 2) continue;
            switch (pair[0].toLowerCase(Locale.ROOT)) {
                case "accountname" -> values.put("storageAccount", pair[1]);
                case "accountkey" -> values.put("storageKey", pair[1]);
                case "sharedaccesssignature" -> values.put("sasToken", pair[1]);
                case "blobendpoint" -> values.put("serviceEndpoint", pair[1]);
                case "endpointsuffix" -> values.put("domain", "blob." + pair[1]);
                default -> {}
            }
        }
        return new Credentials("the connection string", values);
    }
}
