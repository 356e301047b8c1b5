package io.binnacle.prove.certificates;

import io.binnacle.prove.Needs;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.ToolRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes keys, certificates and revocation lists with the {@code openssl} command. Not thread-safe. */
public final class OpenSsl {
    static final String P256 = "EC -pkeyopt ec_paramgen_curve:P-256";
    static final String EXPIRED = "-startdate 20200101000000Z -enddate 20210101000000Z";

    /** A certificate and its key, as PEM. */
    public record Issued(String certificate, String key) {}

    private final String program = Needs.program("openssl");
    private final Path folder;
    private final Map<String, String> rsaKeys = new HashMap<>();
    private int serial = 0x1000;

    public OpenSsl(Path folder) {
        this.folder = folder;
    }

    /** A key as PKCS #8. RSA keys take long to find, so there is one of each size. */
    String key(String algorithm) {
        String line = "genpkey -algorithm " + algorithm;
        return algorithm.startsWith("RSA") ? rsaKeys.computeIfAbsent(line, same -> run(same, "")) : run(line, "");
    }

    /**
     * Issues a certificate.
     *
     * @param issuer null for a self-signed one
     * @param extensions lines of OpenSSL's configuration, separated by {@code |}
     * @param options further options of {@code openssl ca}
     */
    public Issued issue(String subject, String key, @Nullable Issued issuer, String extensions, String options) {
        String request = run("req -new -subj " + subject + " -key " + write("key", key), "");
        write("index", "");
        write("serial", Integer.toHexString(serial++));
        String line = signing(issuer == null ? new Issued("", key) : issuer, "[v3]\n" + extensions.replace('|', '\n'))
                + " -batch -notext -preserveDN -days 3650 -in " + write("request", request)
                + (issuer == null ? " -selfsign" : "") + (extensions.isEmpty() ? "" : " -extensions v3");
        return new Issued(run(line + " " + options, ""), key);
    }

    /** A revocation list of version 2, as PEM. */
    String revoking(Issued issuer, String options, Issued... revoked) {
        write("index", "");
        String ca = signing(issuer, "crlnumber = " + write("number", "01"));
        for (Issued each : revoked) {
            run(ca + " -crl_reason keyCompromise -revoke " + write("revoked", each.certificate), "");
        }
        return run(ca + " -gencrl -crldays 30 " + options, "");
    }

    private String signing(Issued issuer, String more) {
        String config = """
            [any]
            commonName = optional
            organizationName = optional
            [ca]
            default_ca = own
            [own]
            database = %1$s/index
            serial = %1$s/serial
            new_certs_dir = %1$s
            default_md = default
            policy = any
            %2$s
            """.formatted(folder, more);
        return "ca -config " + write("config", config) + " -keyfile " + write("issuer.key", issuer.key) + " -cert "
                + write("issuer.crt", issuer.certificate);
    }

    /** Runs {@code openssl} with words that are separated by spaces. */
    public String run(String line, String input) {
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(List.of(line.strip().split(" +", -1)));
        return ToolRun.of(command, input, Map.of()).output();
    }

    private Path write(String name, String text) {
        return Texts.write(folder.resolve(name), text);
    }
}
