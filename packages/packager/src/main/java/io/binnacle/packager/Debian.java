package io.binnacle.packager;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The Debian packages that {@code packages/inputs} has unpacked for one processor. */
record Debian(Path directory, String architecture) {
    /** The main licence by source package. Each package's copyright file, which is shipped, has the details. */
    private static final Map<String, String> LICENSES = Map.of(
            "glibc", "LGPL-2.1-or-later",
            "bash", "GPL-3.0-or-later",
            "coreutils", "GPL-3.0-or-later",
            "grep", "GPL-3.0-or-later",
            "sed", "GPL-3.0-or-later");

    static Debian download(Workspace workspace, String architecture) throws IOException {
        return new Debian(
                Path.of(workspace.run(List.of("packages/inputs", architecture)).strip()), architecture);
    }

    Path root() {
        return directory.resolve("root");
    }

    /** As the kernel and RPM name it. */
    String processor() {
        return architecture.equals("amd64") ? "x86_64" : "aarch64";
    }

    String triplet() {
        return processor() + "-linux-gnu";
    }

    /** The files by which scanners know the release and these packages, as in distroless images. */
    Tree inventory(List<Component> packages) throws IOException {
        Tree tree = new Tree()
                .copy("etc/os-release", root().resolve("usr/lib/os-release"))
                .copy("etc/debian_version", root().resolve("etc/debian_version"));
        for (Component one : packages) {
            String control = Files.readString(directory.resolve(one.name() + ".control"));
            tree.text("var/lib/dpkg/status.d/" + one.name(), control + "Status: install ok installed\n");
        }
        return tree;
    }

    Path jdk() {
        return root().resolve("usr/lib/jvm/java-25-openjdk-" + architecture);
    }

    /** The packages that hold any of these files. */
    List<Component> owners(Set<String> files) throws IOException {
        List<Component> owners = new ArrayList<>();
        for (String line : Files.readAllLines(directory.resolve("list"))) {
            String[] fields = line.split(" ", -1);
            String name = fields[0];
            List<String> held = Files.readAllLines(directory.resolve(name + ".files"));
            if (files.stream().noneMatch(file -> held.contains("./" + file))) continue;
            Tree texts = new Tree()
                    .copy(name + "/copyright", root().resolve("usr/share/doc", name, "copyright"))
                    .add("common-licenses", Tree.of(root().resolve("usr/share/common-licenses")));
            owners.add(new Component(
                    name,
                    fields[1],
                    Component.purl("deb/debian/" + name, fields[1]),
                    LICENSES.getOrDefault(fields[2], "LicenseRef-" + fields[2]),
                    "see licenses/%s/copyright; source: Debian's package %s".formatted(name, fields[2]),
                    texts));
        }
        return owners;
    }

    /** Replaces a runtime's certificate authorities, and returns the package that they come from. */
    List<Component> installAuthorities(Path jre) throws IOException {
        String folder = "usr/share/ca-certificates/mozilla/";
        Path file = jre.resolve("lib/security/cacerts");
        Files.delete(file);
        try (OutputStream out = Files.newOutputStream(file)) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (String name : Tree.of(root().resolve(folder)).nodes().keySet()) {
                try (InputStream in = Files.newInputStream(root().resolve(folder + name))) {
                    store.setCertificateEntry(
                            name, CertificateFactory.getInstance("X.509").generateCertificate(in));
                }
            }
            store.store(out, null); // without a password there is no random salt
        } catch (GeneralSecurityException unusable) {
            throw new IOException("cannot read the certificates in " + root().resolve(folder), unusable);
        }
        return owners(Set.of(folder));
    }
}
