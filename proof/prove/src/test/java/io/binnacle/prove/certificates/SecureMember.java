package io.binnacle.prove.certificates;

import io.binnacle.prove.Needs;
import io.binnacle.prove.process.CertificateFolder;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A member that demands certificates of clients and peers, with the files {@code ca.crt} and {@code tls.*}. */
record SecureMember(Path folder, int clientPort, int peerPort) {
    static final Duration SOON = Duration.ofMinutes(2);
    private static final int CURL_CANNOT_PRESENT = 58;
    /** Lets OpenSSL present weak certificates, so that it is the server that judges them. */
    private static final String ANY_STRENGTH = """
        openssl_conf = library
        [library]
        ssl_conf = ssl
        [ssl]
        system_default = defaults
        [defaults]
        CipherString = DEFAULT:@SECLEVEL=0
        """;

    static SecureMember in(Path folder) {
        return new SecureMember(folder, ServerSetup.freePort(), ServerSetup.freePort());
    }

    static String url(int port) {
        return "https://127.0.0.1:" + port;
    }

    /** Its entry in {@code --initial-cluster}. */
    String entry() {
        return folder.getFileName() + "=" + url(peerPort);
    }

    /** Its setup with TLS on both ports. It is alone, unless these further flags name a cluster. */
    ServerSetup setup(List<String> more) {
        List<String> name = List.of("--name=" + folder.getFileName());
        List<String> flags = List.of(
                "--listen-client-urls=" + url(clientPort),
                "--advertise-client-urls=" + url(clientPort),
                "--initial-advertise-peer-urls=" + url(peerPort),
                "--initial-cluster=" + entry());
        return new ServerSetup(folder.resolve("data"), ServerSetup.LOOPBACK, clientPort, peerPort, name, flags)
                .plus(more);
    }

    /** Starts it with the files in its folder, without waiting. */
    ServerProcess launch(ServerCommand command, String... more) {
        List<String> flags = new ArrayList<>();
        for (String side : List.of("--", "--peer-")) {
            flags.add(side + "cert-file=" + folder.resolve("tls.crt"));
            flags.add(side + "key-file=" + folder.resolve("tls.key"));
            flags.add(side + "trusted-ca-file=" + folder.resolve("ca.crt"));
        }
        return ServerProcess.launch(command, setup(flags).plus(List.of(more)));
    }

    /** The arguments with which etcdctl puts a key, presents the certificate in a folder and trusts its CA. */
    List<String> put(Path client, String timeout) {
        List<String> words = new ArrayList<>(List.of("put", "k", "v", "--endpoints=" + url(clientPort)));
        words.addAll(CertificateFolder.toolFlags(client, "tls"));
        words.addAll(List.of("--dial-timeout=" + timeout, "--command-timeout=" + timeout));
        return words;
    }

    static void awaitServing(ServerProcess process) {
        Waiting.until("clients are served", SOON, () -> {
            if (process.exit() != null) throw new AssertionError(process.log().tail(5));
            return process.log().contains("serving client traffic");
        });
    }

    /** Makes one request on a new connection with the certificate in a folder. It trusts any server. */
    static ToolRun curl(Path client, int port, String path, String... more) {
        List<String> line = new ArrayList<>(List.of(Needs.program("curl"), "-fsSk", "--http1.1", "--noproxy", "*"));
        line.addAll(List.of("--cert", client.resolve("tls.crt").toString()));
        line.addAll(List.of("--key", client.resolve("tls.key").toString(), url(port) + path));
        line.addAll(List.of(more));
        ToolRun run = ToolRun.of(line, ANY_STRENGTH, Map.of("OPENSSL_CONF", "/dev/stdin"));
        if (run.exit() == CURL_CANNOT_PRESENT) throw new AssertionError(run.stderr());
        return run;
    }

    static boolean admits(Path client, int port, String... more) {
        return curl(client, port, "/version", more).exit() == 0;
    }
}
