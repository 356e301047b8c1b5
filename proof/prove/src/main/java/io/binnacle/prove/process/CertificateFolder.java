package io.binnacle.prove.process;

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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Makes P-256 certificates, and keeps each in memory and as {@code FILE.crt} and {@code FILE.key}. Not thread-safe. */
public final class CertificateFolder {
    public static final List<String> CLIENT = List.of(Subject.CLIENT);
    public static final List<String> SERVER = List.of(Subject.SERVER);
    public static final List<String> BOTH = List.of(Subject.SERVER, Subject.CLIENT);

    private final Path directory;
    private final Map<String, Made> made = new HashMap<>();

    public CertificateFolder(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
    }

    public Made addAuthority(String file, String name) throws GeneralSecurityException, IOException {
        return add(file, new Subject("", name, List.of(), true, List.of()), null, Instant.now());
    }

    /** Adds a certificate that the CA in the file {@code issuer} signs; a self-signed one if that is null. */
    public Made add(String file, String name, List<String> hosts, List<String> usages, @Nullable String issuer)
            throws GeneralSecurityException, IOException {
        return add(
                file, new Subject(name.isEmpty() ? "nobody" : "", name, hosts, false, usages), issuer, Instant.now());
    }

    /** Adds a certificate that is valid from an hour before it is issued until a day after. */
    public Made add(String file, Subject subject, @Nullable String issuer, Instant issued)
            throws GeneralSecurityException, IOException {
        Instant from = issued.minus(Duration.ofHours(1));
        Instant to = issued.plus(Duration.ofDays(1));
        Made signer = issuer == null ? null : get(issuer);
        Made added = CertificateMaker.make(subject, "secp256r1", from, to, signer, new SecureRandom());
        made.put(file, added);
        Files.writeString(file(file + ".key"), added.keyPem());
        Files.writeString(file(file + ".crt"), added.certificatePem());
        return added;
    }

    public Made get(String file) {
        return Objects.requireNonNull(made.get(file), file);
    }

    public Path file(String name) {
        return directory.resolve(name);
    }

    /** The flags for a certificate and its key, with a {@code prefix} such as {@code peer-}. */
    public List<String> flags(String prefix, String name) {
        return List.of(
                "--" + prefix + "cert-file=" + file(name + ".crt"), "--" + prefix + "key-file=" + file(name + ".key"));
    }

    /** The flags with which etcdctl trusts the folder's {@code ca.crt}, and presents this certificate. */
    public static List<String> toolFlags(Path folder, String name) {
        String own = folder.resolve(name).toString();
        return List.of("--cacert=" + folder.resolve("ca.crt"), "--cert=" + own + ".crt", "--key=" + own + ".key");
    }

    public List<String> toolFlags(String name) {
        return toolFlags(directory, name);
    }

    /** A single member that presents this certificate on its client port, and demands one of {@code ca.crt}. */
    public ServerSetup member(Path dataDir, String name) {
        ServerSetup plain = ServerSetup.recorded(dataDir, List.of());
        List<String> flags = new ArrayList<>(flags("", name));
        flags.add("--listen-client-urls=https://" + plain.clientAddress());
        flags.add("--advertise-client-urls=https://" + plain.clientAddress());
        flags.add("--trusted-ca-file=" + file("ca.crt"));
        flags.add("--client-cert-auth");
        return plain.withFlags(flags);
    }
}
