package io.binnacle.prove.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.FullTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.CertificateFolder;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.ToolRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real etcdctl prints the same output for our server as for real etcd with each of its TLS flags, over TCP, IPv6
 * and Unix sockets, against both correct and wrong ports.
 */
final class TlsToolIT {
    private static final Duration LINE_MAX = Duration.ofSeconds(15);

    /**
     * A server and its listen addresses.
     *
     * @param flags its flags, with {@code PORT} and {@code DIR} placeholders; the first client URL is advertised
     * @param urls its client URLs, with the same placeholders
     */
    private record Bed(String name, List<String> urls, List<String> flags, List<Run> runs) {}

    /** One run of etcdctl, with {@code PORT} and {@code DIR} to be filled in. */
    private record Run(String endpoint, List<String> flags) {}

    private final Map<String, String> outcomes = new LinkedHashMap<>();

    @Test
    @FullTest
    void etcdctlSaysTheSameOfOurServerAsOfRealEtcd(@TempDir Path temp) throws Exception {
        RealEtcd etcd = Needs.etcd37();
        ServerCommand ours = Needs.ourServer();
        CertificateFolder certificates = TestCertificates.in(temp);

        Map<String, String> expected = run(etcd, etcd.server(), certificates, Files.createDirectory(temp.resolve("e")));
        Map<String, String> actual = run(etcd, ours, certificates, Files.createDirectory(temp.resolve("o")));

        long torn = expected.entrySet().stream()
                .filter(each -> isTorn(each.getValue(), String.valueOf(actual.get(each.getKey()))))
                .count();
        expected.replaceAll((name, said) ->
                isTorn(said, String.valueOf(actual.get(name))) ? String.valueOf(actual.get(name)) : said);
        long equal = expected.entrySet().stream()
                .filter(each -> each.getValue().equals(actual.get(each.getKey())))
                .count();
        System.out.println("etcdctl and TLS: " + equal + " of " + expected.size() + " equal, " + torn
                + " of them but for a torn connection");
        assertThat(actual).isEqualTo(expected);
        assertThat(expected.values()).anyMatch(each -> each.contains("OK")).anyMatch(each -> each.contains("Error"));
    }

    /**
     * A server that closes while its client is still sending can cause several different errors, but etcdctl's outcome
     * is the same.
     */
    private static boolean isTorn(String one, String other) {
        return !one.equals(other)
                && (one + other).matches("(?s).*(connection reset by peer|broken pipe).*")
                && one.substring(0, Math.max(0, one.indexOf("latest")))
                        .equals(other.substring(0, Math.max(0, other.indexOf("latest"))));
    }

    private Map<String, String> run(
            RealEtcd etcd, ServerCommand command, CertificateFolder certificates, Path directory) throws Exception {
        outcomes.clear();
        int number = 0;
        for (Bed bed : beds(certificates)) {
            Path data = directory.resolve("m" + number++);
            ServerSetup plain = ServerSetup.recorded(data, List.of());
            int port = plain.clientPort();
            List<String> flags = new ArrayList<>();
            flags.add("--listen-client-urls=" + filled(String.join(",", bed.urls), port, data));
            flags.add("--advertise-client-urls=" + filled(bed.urls.getFirst(), port, data));
            for (String flag : bed.flags) flags.add(filled(flag, port, data));
            try (ServerProcess server = ServerProcess.start(command, plain.withFlags(flags))) {
                server.log().await("serving client traffic", LINE_MAX);
                for (Run each : bed.runs) run(etcd.ctl(), bed.name, each, port, data);
                server.stop();
            }
            if (bed.name.startsWith("unix")) {
                outcomes.put(bed.name + " file stays", "" + Files.exists(Path.of(data + ".sock")));
            }
        }
        return new LinkedHashMap<>(outcomes);
    }

    private void run(String ctl, String bed, Run run, int port, Path data) {
        List<String> command = new ArrayList<>(List.of(
                ctl, "--endpoints=" + filled(run.endpoint, port, data), "--command-timeout=2s", "--dial-timeout=2s"));
        for (String flag : run.flags) command.add(filled(flag, port, data));
        command.addAll(List.of("put", "a", "b"));
        ToolRun done = ToolRun.of(command);
        String warning = done.stderr()
                .lines()
                .filter(line -> line.contains("\"error\":"))
                .findFirst()
                .orElse("")
                .replaceAll(".*\"error\":\"", "");
        String text = done.exit() + " " + done.stdout().strip() + " " + done.error() + " " + warning;
        outcomes.put(
                bed + " " + run.endpoint + " " + run.flags,
                text.replace(data.toString(), "DIR").replaceAll("(127\\.0\\.0\\.1|\\[::1]):\\d+", "$1:PORT"));
    }

    private static String filled(String text, int port, Path data) {
        return text.replace("PORT", Integer.toString(port)).replace("DIR", data.toString());
    }

    private static List<Bed> beds(CertificateFolder certificates) {
        String authority = "--cacert=" + certificates.file("ca.crt");
        String other = "--cacert=" + certificates.file("other.crt");
        String cert = "--cert=" + certificates.file("good.crt");
        String key = "--key=" + certificates.file("good.key");
        String strange = "--cert=" + certificates.file("strange.crt");
        String strangeKey = "--key=" + certificates.file("strange.key");
        String https = "https://127.0.0.1:PORT";
        List<Run> any = new ArrayList<>();
        for (String endpoint : List.of(https, "http://127.0.0.1:PORT")) {
            for (List<String> flags : List.of(
                    List.<String>of(),
                    List.of(authority),
                    List.of(other),
                    List.of(authority, cert, key),
                    List.of("--insecure-skip-tls-verify"),
                    List.of("--insecure-skip-tls-verify", cert, key),
                    List.of("--insecure-transport=false"),
                    List.of("--insecure-transport=false", authority))) {
                any.add(new Run(endpoint, flags));
            }
        }
        List<Run> mutual = new ArrayList<>(any.subList(0, 8)); // the runs for the first endpoint
        mutual.add(new Run(https, List.of(authority, strange, strangeKey)));
        mutual.add(new Run(https, List.of(authority, cert)));
        mutual.add(new Run(https, List.of(authority, cert, strangeKey)));
        mutual.add(new Run("https://localhost:PORT", List.of(authority, cert, key)));
        List<String> own = certificates.flags("", "server");
        List<String> checked = new ArrayList<>(own);
        checked.addAll(List.of("--trusted-ca-file=" + certificates.file("ca.crt"), "--client-cert-auth"));
        List<Bed> beds = new ArrayList<>(List.of(
                new Bed("tls", List.of(https), own, any),
                new Bed("mutual", List.of(https), checked, mutual),
                new Bed("plain", List.of("http://127.0.0.1:PORT"), List.of(), any),
                new Bed(
                        "both",
                        List.of("http://127.0.0.1:PORT", https),
                        own,
                        List.of(new Run(https, List.of(authority)), new Run("http://127.0.0.1:PORT", List.of()))),
                new Bed(
                        "auto",
                        List.of(https),
                        List.of("--auto-tls"),
                        List.of(
                                new Run(https, List.of()),
                                new Run(https, List.of("--insecure-skip-tls-verify")),
                                new Run(https, List.of("--cacert=DIR/fixtures/client/cert.pem")),
                                new Run("https://localhost:PORT", List.of("--cacert=DIR/fixtures/client/cert.pem"))))));
        beds.addAll(ipv6AndUnixBeds(own, authority));
        return beds;
    }

    private static List<Bed> ipv6AndUnixBeds(List<String> own, String authority) {
        List<Run> unix = List.of(
                new Run("unix://DIR.sock", List.of()),
                new Run("unix:DIR.sock", List.of()),
                new Run("unixs://DIR.sock", List.of()));
        List<Run> unixs = List.of(
                new Run("unixs://DIR.sock", List.of("--insecure-skip-tls-verify")),
                new Run("unixs://DIR.sock", List.of(authority)),
                new Run("unix://DIR.sock", List.of()));
        String v6 = "https://[::1]:PORT";
        return List.of(
                new Bed("v6", List.of(v6), own, List.of(new Run(v6, List.of(authority)), new Run(v6, List.of()))),
                new Bed(
                        "v6 auto",
                        List.of(v6),
                        List.of("--auto-tls"),
                        List.of(new Run(v6, List.of("--cacert=DIR/fixtures/client/cert.pem")))),
                new Bed(
                        "v6 plain",
                        List.of("http://[::1]:PORT"),
                        List.of(),
                        List.of(new Run("http://[::1]:PORT", List.of()))),
                new Bed("unix", List.of("unix://DIR.sock"), List.of(), unix),
                new Bed("unixs", List.of("unixs://DIR.sock"), own, unixs),
                new Bed(
                        "unix and http",
                        List.of("unix://DIR.sock", "http://127.0.0.1:PORT"),
                        List.of(),
                        List.of(new Run("unix://DIR.sock", List.of()), new Run("http://127.0.0.1:PORT", List.of()))));
    }
}
