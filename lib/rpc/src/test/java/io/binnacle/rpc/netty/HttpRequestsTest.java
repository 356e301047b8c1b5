package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Requests are accepted or rejected as etcd 3.7.3 does for the same bytes. */
class HttpRequestsTest {

    private static final String HOST = "Host: x\r\n";

    private final HttpHandler echo = exchange -> exchange.readAll(
            1000,
            body -> exchange.respond(200, Metadata.EMPTY, Bytes.utf8(exchange.path() + "|" + body.toUtf8())),
            () -> exchange.respond(413, Metadata.EMPTY, Bytes.EMPTY));

    @AutoClose
    private final TestServer server = new TestServer();

    private String talk(String sent) throws IOException {
        HttpConversation talk = server.serve(echo).talk();
        return talk.send(sent).halfClose().rest();
    }

    /** Sends it as the connection's second request, since the very first line also selects the protocol. */
    private void refuses(String sent, String status) throws IOException {
        assertThat(talk("GET /first HTTP/1.1\r\n" + HOST + "\r\n" + sent))
                .as(sent.substring(0, Math.min(99, sent.length())))
                .contains("/first|HTTP/1.1 " + status + "\r\n")
                .contains("connection: close\r\n");
    }

    @Test
    void theLinesOfAHeadMayEndWithALineFeedAlone() throws IOException {
        assertThat(talk("GET /a HTTP/1.1\nHost: x\n\n"))
                .startsWith("HTTP/1.1 200 OK\r\n")
                .endsWith("\r\n\r\n/a|");
        assertThat(talk("POST /a HTTP/1.1\nHost: x\r\nContent-Length: 3\n\r\nb\ncGET /d HTTP/1.1\r\nHost: x\n\n"))
                .contains("/a|b\ncHTTP/1.1 200 OK")
                .endsWith("/d|");
    }

    @Test
    void theLinesOfAChunkedBodyMayNot() throws IOException {
        String head = "POST /a HTTP/1.1\r\n" + HOST + "Transfer-Encoding: chunked\r\n\r\n";
        assertThat(talk(head + "2\r\nbc\r\n0\r\n\r\n")).endsWith("/a|bc");
        assertThat(talk(head + "2\nbc\r\n0\r\n\r\n")).doesNotContain("200 OK");
        assertThat(talk(head + "2\r\nbc\n0\r\n\r\n")).doesNotContain("200 OK");
        assertThat(talk(head + "2\r\nbc\r\n0\r\n\nGET /d HTTP/1.1\r\n" + HOST + "\r\n"))
                .doesNotContain("200 OK");
    }

    @Test
    void aRequestLineIsThreeWordsThatCanBeSeen() throws IOException {
        for (String line : new String[] {
            "GET //\u007f HTTP/1.1",
            "GET /\u0001 HTTP/1.1",
            "GET  /a HTTP/1.1",
            "GET\t/a HTTP/1.1",
            "GET /a b HTTP/1.1",
            "GET a HTTP/1.1",
            "GET * HTTP/1.1",
            "G(T /a HTTP/1.1",
            " GET /a HTTP/1.1"
        }) {
            refuses(line + "\r\n" + HOST + "\r\n", "400 Bad Request");
        }
        assertThat(talk("GET /\u0001 HTTP/1.1\r\n" + HOST + "\r\n")).startsWith("HTTP/1.1 400 Bad Request\r\n");
        assertThat(talk("GET /\u00ff HTTP/1.1\r\n" + HOST + "\r\n")).startsWith("HTTP/1.1 200 OK\r\n");
        assertThat(talk("GET /a HTTP/1.1\r\n" + HOST + "\r\nGET /a HTTP/2.0\r\n" + HOST + "\r\n"))
                .contains("/a|HTTP/1.1 505 HTTP Version Not Supported");
    }

    @Test
    void fieldsAreRefusedInGosWords() throws IOException {
        String line = "GET /a HTTP/1.1\r\n";
        refuses(line + HOST + "b\r\n\r\n", "400 Bad Request");
        refuses(line + HOST + "b : c\r\n\r\n", "400 Bad Request: invalid header name");
        refuses(line + HOST + "b: c\u007f\r\n\r\n", "400 Bad Request");
        refuses(line + HOST + "b: c\rd\r\n\r\n", "400 Bad Request");
        refuses(line + HOST + HOST + "\r\n", "400 Bad Request");
        refuses(line + "Host: a/b\r\n\r\n", "400 Bad Request: malformed Host header");
        refuses(line + "Ho", "400 Bad Request");
        assertThat(talk(line + "Host:\r\nb: c\r\n d\r\n\r\n")).startsWith("HTTP/1.1 200 OK\r\n");
    }

    @Test
    void onlyOneTransferCodingIsKnown() throws IOException {
        for (String coding :
                new String[] {"gzip", "chunked, xchunked", "gzip, chunked", "chunked\r\nTransfer-Encoding: chunked"}) {
            String answer = talk(
                    "POST /a HTTP/1.1\r\n" + HOST + "Transfer-Encoding: " + coding + "\r\n\r\n2\r\n{}\r\n0\r\n\r\n");
            assertThat(answer)
                    .as(coding)
                    .startsWith("HTTP/1.1 501 Not Implemented\r\n")
                    .endsWith("\r\n\r\nUnsupported transfer encoding");
        }
    }

    @Test
    void whatIsTooLongIsRefusedBeforeItsEnd() throws IOException {
        refuses("GET /" + "a".repeat(70_000), "414 Request URI Too Long");
        refuses("GET /a HTTP/1.1\r\n" + HOST + "b: " + "c".repeat(1 << 20), "431 Request Header Fields Too Large");
        refuses(
                "GET /a HTTP/1.1\r\n" + HOST + "b: " + "c".repeat(1 << 20) + "\r\n\r\n",
                "431 Request Header Fields Too Large");
    }
}
