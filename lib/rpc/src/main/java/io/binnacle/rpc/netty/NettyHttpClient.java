package io.binnacle.rpc.netty;

import io.binnacle.base.url.Lookups;
import io.binnacle.rpc.HttpClient;
import io.binnacle.rpc.HttpClientCall;
import io.binnacle.rpc.HttpClientReceiver;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes HTTP/1.1 requests on the servers' event loops. After a complete response, the connection is kept briefly for
 * reuse by the same loop and server; otherwise it is closed when its call ends. Shuts down with its loops. Thread-safe.
 */
public final class NettyHttpClient implements HttpClient {

    /** No limit on the requests that run at a time. */
    public static final int UNLIMITED = Integer.MAX_VALUE;

    private final RpcLoops loops;
    private final List<ClientConnections> connections = new ArrayList<>(); // by loop

    /**
     * Creates a client on the given loops, without a limit on its requests.
     *
     * @param encryption used for secure targets; if null, they are rejected
     */
    public NettyHttpClient(RpcLoops loops, @Nullable TlsDialling encryption) {
        this(loops, encryption, null, UNLIMITED);
    }

    /**
     * Like {@link #NettyHttpClient(RpcLoops, TlsDialling)}, with more settings.
     *
     * @param from the source address of connections; null for any
     * @param callsMax the requests that run at a time, per loop and server; further ones wait
     */
    public NettyHttpClient(RpcLoops loops, @Nullable TlsDialling encryption, @Nullable InetAddress from, int callsMax) {
        this(loops, encryption, from, callsMax, Lookups.ADDRESSES);
    }

    NettyHttpClient(
            RpcLoops loops,
            @Nullable TlsDialling encryption,
            @Nullable InetAddress from,
            int callsMax,
            Lookups<String, InetAddress> lookups) {
        SocketAddress local = from == null ? null : new InetSocketAddress(from, 0);
        this.loops = loops;
        for (int index = 0; index < loops.count(); index++) {
            connections.add(new ClientConnections(loops.at(index), loops, encryption, local, callsMax, lookups));
        }
    }

    @Override
    public HttpClientCall open(
            Loop loop,
            HttpTarget target,
            String method,
            String path,
            Metadata headers,
            long bodyBytes,
            long connectNanos,
            HttpClientReceiver receiver) {
        ClientConnections own = connections.get(loops.of(loop).index());
        String unsendable = unsendable(target, path, headers);
        NettyClientCall call = new NettyClientCall(
                own,
                unsendable == null ? head(target, method, path, headers, bodyBytes) : null,
                bodyBytes == 0,
                receiver);
        loop.execute(() -> {
            if (unsendable == null) {
                own.open(target, connectNanos, call);
            } else {
                call.fail(unsendable);
            }
        });
        return call;
    }

    /**
     * Returns Go's error message if the request is invalid, or null if it can be sent. Client input is forwarded, so
     * the values may be arbitrary.
     */
    private static @Nullable String unsendable(HttpTarget target, String path, Metadata headers) {
        if (!HttpFields.isWord(path)) return "net/url: invalid character in a path";
        if (!HttpFields.isWord(hostOf(target))) return "net/url: invalid character in host name";
        for (int at = 0; at < headers.size(); at++) {
            String name = headers.name(at);
            if (!HttpFields.isName(name)) return "net/http: invalid header field name " + HttpFields.quote(name);
            if (!HttpFields.isValue(headers.value(at))) {
                return "net/http: invalid header field value for " + HttpFields.quote(name);
            }
        }
        return null;
    }

    private static HttpRequest head(HttpTarget target, String method, String path, Metadata headers, long bodyBytes) {
        HttpRequest request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.valueOf(method), path);
        request.headers().set(HttpHeaderNames.HOST, hostOf(target));
        for (int at = 0; at < headers.size(); at++) request.headers().add(headers.name(at), headers.value(at));
        if (bodyBytes > 0 || (bodyBytes == 0 && !method.equals("GET"))) {
            request.headers().set(HttpHeaderNames.CONTENT_LENGTH, Long.toString(bodyBytes));
        } else if (bodyBytes < 0) {
            request.headers().set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        }
        return request;
    }

    static String hostOf(HttpTarget target) {
        if (target.socketFile()) return "localhost"; // a path is not a host
        String host = target.host();
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + target.port();
    }
}
