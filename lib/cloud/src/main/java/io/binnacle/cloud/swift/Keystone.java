package io.binnacle.cloud.swift;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.GoQuote;
import io.binnacle.cloud.bucket.BucketAccess;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.HttpError;
import io.binnacle.cloud.http.Response;
import io.binnacle.cloud.http.Transport;
import io.binnacle.cloud.http.Urls;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Logs in to Keystone v3, by password or application credential, and finds Swift in its catalog. Thread-safe. */
final class Keystone {
    /** A token, and the URL of the account that it opens. */
    record Session(String token, String account) {}

    private final BucketAccess access;
    private final Credentials credentials;
    private final String url;
    private final Body request;
    private @Nullable Session session;

    Keystone(BucketAccess access) throws IOException {
        this.access = access;
        this.credentials = access.credentials();
        this.url = Urls.endpoint("authURL", credentials.get("authURL")).replaceFirst("/v3$", "") + "/v3/auth/tokens";
        JsonObject auth = credentials.has("applicationCredentialSecret") ? byApplication() : byPassword();
        this.request = Body.of(Bytes.utf8(new JsonObject().put("auth", auth) + "\n"));
    }

    private JsonObject byPassword() throws IOException {
        JsonObject project = credentials.has("tenantID") ? field("id", "tenantID") : named("tenantName", "project");
        JsonObject user = user().put("password", credentials.get("password"));
        return identity("password", new JsonObject().put("user", user))
                .put("scope", new JsonObject().put("project", project));
    }

    private JsonObject byApplication() throws IOException {
        JsonObject which = credentials.has("applicationCredentialID")
                ? field("id", "applicationCredentialID")
                : field("name", "applicationCredentialName").put("user", user());
        return identity("application_credential", which.put("secret", credentials.get("applicationCredentialSecret")));
    }

    private static JsonObject identity(String method, JsonObject proof) {
        JsonObject identity = new JsonObject().list("methods", List.of(method)).put(method, proof);
        return new JsonObject().put("identity", identity);
    }

    private JsonObject user() throws IOException {
        return credentials.has("username") || !credentials.has("userID")
                ? named("username", "user")
                : field("id", "userID");
    }

    /** A user or a project, within its domain. */
    private JsonObject named(String name, String kind) throws IOException {
        JsonObject domain = new JsonObject().put("name", credentials.get("domainName", "Default"));
        if (credentials.has(kind + "DomainID")) domain = field("id", kind + "DomainID");
        if (credentials.has(kind + "DomainName")) domain = field("name", kind + "DomainName");
        return field("name", name).put("domain", domain);
    }

    private JsonObject field(String field, String credential) throws IOException {
        return new JsonObject().put(field, credentials.get(credential));
    }

    /** Makes one attempt, which is repeated along with the request that needs the token. */
    synchronized Session session() throws IOException {
        try {
            if (session == null) session = logIn();
            return session;
        } catch (HttpError e) {
            throw e.isTransient() ? e : HttpError.ofLogin(Transport.reason(e));
        }
    }

    synchronized void forget(Session rejected) {
        if (rejected.equals(session)) session = null;
    }

    private Session logIn() throws IOException {
        Response response = access.transport().send("POST", url, Map.of("Content-Type", "application/json"), request);
        // Keystone's own words would quote the credentials.
        if (response.status() == 400) throw new HttpError(400, null, "Keystone finds the credentials malformed");
        Json token = Json.parse(response.accepted().document()).get("token");
        String account = access.endpoint(access.settings().endpoint().isEmpty() ? inCatalog(token) : "");
        return new Session(response.header("X-Subject-Token"), account);
    }

    private String inCatalog(Json token) throws IOException {
        String region = credentials.get("region", "");
        return token.get("catalog").elements().stream()
                .filter(service -> service.get("type").text().equals("object-store"))
                .flatMap(service -> service.get("endpoints").elements().stream())
                .filter(endpoint -> endpoint.get("interface").text().equals("public"))
                .filter(endpoint ->
                        region.isEmpty() || endpoint.get("region").text().equals(region))
                .map(endpoint -> endpoint.get("url").text())
                .findFirst()
                .orElseThrow(() ->
                        new IOException("Keystone lists no public object store in region " + GoQuote.quote(region)));
    }

    /** OpenStack's times are UTC, whether or not they say so. */
    static Instant time(Json value) throws IOException {
        String text = value.text();
        try {
            return Instant.parse(text.endsWith("Z") || text.contains("+") ? text : text + "Z");
        } catch (DateTimeParseException e) {
            throw new IOException("the response has " + GoQuote.quote(text) + " in place of a time", e);
        }
    }
}
