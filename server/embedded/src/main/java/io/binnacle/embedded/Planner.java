package io.binnacle.embedded;

import io.binnacle.etcd.InProcessMember;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.FlagError;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.io.DataLayout;
import io.binnacle.tls.CertificateMaker;
import io.binnacle.tls.CertificateMaker.Made;
import io.binnacle.tls.CertificateMaker.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Completes the user's flags with names, addresses, directories and a certificate. Confined to the starting thread. */
final class Planner {

    private static final String ANY_PORT = "://127.0.0.1:0";
    private static final Duration VALIDITY = Duration.ofDays(3650);
    private static final List<String> FOREIGN_PEERS =
            List.of("initial-cluster", "discovery-srv", "discovery-endpoints", "config-file");

    private final @Nullable Path directory;
    private final Ports ports;
    private final Footprint footprint;
    private @Nullable Path certificate;

    Planner(@Nullable Path directory, Ports ports, Footprint footprint) {
        this.directory = directory;
        this.ports = ports;
        this.footprint = footprint;
    }

    /** Makes members serve clients over TLS, and returns their self-signed certificate. */
    Path secure() throws IOException, GeneralSecurityException {
        Instant from = Instant.now().minus(Duration.ofDays(1));
        Subject subject = new Subject(
                "Binnacle", "localhost", List.of("localhost", "127.0.0.1", "::1"), true, List.of(Subject.SERVER));
        Made made = CertificateMaker.make(subject, "secp256r1", from, from.plus(VALIDITY), null, new SecureRandom());
        footprint.write(key(), made.keyPem());
        certificate = footprint.write(footprint.scratch().resolve("cert.pem"), made.certificatePem());
        return certificate;
    }

    private Path key() {
        return footprint.scratch().resolve("key.pem");
    }

    /** Plans a member for each list of flags. */
    List<MemberPlan> plan(String token, List<List<String>> given) throws IOException, FlagError, ConfigError {
        List<List<String>> lines = new ArrayList<>();
        List<String> founders = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (List<String> own : given) {
            List<String> line = complete("etcd" + lines.size(), own, given.size() > 1);
            Flags flags = parse(line);
            String name = flags.text("name", "");
            if (!names.add(name)) throw new ConfigError("two members are named " + name + "; use withMemberArgs");
            for (String url : flags.list("initial-advertise-peer-urls", List.of())) founders.add(name + "=" + url);
            lines.add(line);
        }
        List<MemberPlan> plans = new ArrayList<>();
        boolean disposable = true;
        for (List<String> line : lines) {
            Flags own = parse(given.get(plans.size()));
            line.add(0, "--initial-cluster-token=" + token);
            if (!own.isSet("discovery-srv") && !own.isSet("discovery-endpoints")) {
                line.add(0, "--initial-cluster=" + String.join(",", founders));
            }
            ServerConfig config = InProcessMember.configure(line);
            boolean onDisk = directory != null || own.isSet("data-dir") || own.isSet("config-file");
            if (!onDisk && own.isSet("wal-dir")) {
                throw new ConfigError("--wal-dir needs withDataDirectory or --data-dir");
            }
            if (onDisk) disposable &= FOREIGN_PEERS.stream().noneMatch(own::isSet) && claim(config);
            plans.add(new MemberPlan(List.copyOf(line), config, !onDisk));
        }
        if (!disposable) footprint.keep(); // a member may vote in a cluster that outlives a failed start
        return plans;
    }

    /** Returns whether the member is new. */
    private boolean claim(ServerConfig config) throws IOException {
        Path home = config.directories().dataDir();
        if (!footprint.claim(home.resolve(DataLayout.MEMBER))) return false;
        if (config.clientTls().auto() || config.peerTls().auto()) footprint.claim(home.resolve("fixtures"));
        return config.directories().walDirText().isEmpty()
                || footprint.claim(config.directories().walDir());
    }

    /** The last occurrence of a flag wins, so defaults go first and the resolved listen URLs last. */
    private List<String> complete(String name, List<String> given, boolean hasPeers)
            throws IOException, FlagError, ConfigError {
        Flags own = parse(given);
        Path usual = (directory == null ? footprint.scratch() : directory).resolve(name);
        Path home =
                Path.of(own.text("data-dir", usual.toString())).toAbsolutePath().normalize();
        boolean onDisk = directory != null || own.isSet("data-dir");
        if (onDisk) footprint.lock(home);
        String clients =
                resolve(own.list("listen-client-urls", List.of((certificate == null ? "http" : "https") + ANY_PORT)));
        List<String> asked = own.list("listen-peer-urls", List.of("http" + ANY_PORT));
        String peers = resolve(asked);
        if (hasPeers && onDisk && !peers.equals(String.join(",", asked))) peers = remembered(home, peers);
        List<String> line = new ArrayList<>(List.of(
                "--name=" + name,
                "--data-dir=" + home,
                "--advertise-client-urls=" + clients,
                "--initial-advertise-peer-urls=" + peers));
        if (certificate != null) line.addAll(List.of("--cert-file=" + certificate, "--key-file=" + key()));
        line.addAll(given);
        line.addAll(List.of("--listen-client-urls=" + clients, "--listen-peer-urls=" + peers));
        return line;
    }

    /** Members store each other's peer URLs, so a cluster that is opened again needs the ports it was founded on. */
    private String remembered(Path home, String fresh) throws IOException {
        Path file = home.resolve("peer-urls");
        if (!Files.exists(file)) footprint.write(file, fresh + "\n");
        String urls = Files.readString(file).strip();
        if (urls.isEmpty()) {
            throw new IOException(
                    file + " is empty; delete it if the cluster never started, or write the member's peer URL in it");
        }
        return urls;
    }

    private String resolve(List<String> urls) throws IOException {
        List<String> resolved = new ArrayList<>();
        for (String url : urls) resolved.add(ports.resolve(url));
        return String.join(",", resolved);
    }

    private static Flags parse(List<String> line) throws FlagError, ConfigError {
        Flags flags = Flags.parse(line);
        if (!flags.strays().isEmpty()) throw ConfigError.stray(flags.strays());
        if (flags.helpAsked() || flags.isSet("version")) throw new ConfigError("--help and --version start no member");
        return flags;
    }
}
