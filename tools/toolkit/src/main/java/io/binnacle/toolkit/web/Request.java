package io.binnacle.toolkit.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.base.Bytes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpHeaders;
import java.util.Objects;

/**
 * An HTTP request.
 *
 * @param method such as GET
 * @param target the path and query
 * @param body the content, often empty
 * @param from the caller's address
 * @param to the address and port that it called
 * @param certified whether the caller presented a certificate that the server trusts
 */
public record Request(
        String method,
        URI target,
        HttpHeaders headers,
        Bytes body,
        InetAddress from,
        InetSocketAddress to,
        boolean certified) {
    /** The first value of a header, or the empty string. */
    public String header(String name) {
        return headers.firstValue(name).orElse("");
    }

    /** The first value of a query parameter, or the empty string. */
    public String parameter(String name) {
        for (String pair : Objects.requireNonNullElse(target.getRawQuery(), "").split("&", -1)) {
            if (pair.startsWith(name + "=")) return URLDecoder.decode(pair.substring(name.length() + 1), UTF_8);
        }
        return "";
    }
}
