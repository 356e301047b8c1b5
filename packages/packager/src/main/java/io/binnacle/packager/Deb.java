package io.binnacle.packager;

import io.binnacle.base.Release;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveOutputStream;

/** A Debian package. Its scripts are in {@code packages/deb}. */
record Deb(Workspace workspace, Debian debian, Contents contents) {
    private static final int REGULAR_FILE = 0100000;

    Path write() throws IOException {
        Product product = contents.product();
        SystemPackage common = new SystemPackage(workspace, contents);
        Tree data = new Tree();
        // Debian's zsh does not look in the usual directory.
        common.files()
                .nodes()
                .forEach((path, node) -> data.put(path.replace("zsh/site-functions", "zsh/vendor-completions"), node));
        String documents = "usr/share/doc/" + product.name();
        data.text(
                        documents + "/copyright",
                        common.source("NOTICE") + "\nThese files are in /usr/" + product.home()
                                + ".\nThe Apache License is also in /usr/share/common-licenses/Apache-2.0.\n")
                .gzip(documents + "/changelog.gz", () -> changelog().getBytes(StandardCharsets.UTF_8))
                .gzip(
                        documents + "/NEWS.gz",
                        () -> Files.readAllBytes(workspace.root().resolve("CHANGELOG.md")))
                .text("usr/share/lintian/overrides/" + product.name(), common.source("packages/deb/lintian-overrides"));
        Tree control = control(data);
        if (!product.units().isEmpty()) {
            control.text("conffiles", "/" + common.settings() + "\n");
            for (String script : List.of("preinst", "postinst", "prerm", "postrm")) {
                if (script.equals("preinst") && !product.isServer()) continue;
                control.text(script, common.script("packages/deb/" + script), Tree.EXECUTABLE);
            }
        }

        Path file = workspace.newPath();
        try (ArArchiveOutputStream archive = new ArArchiveOutputStream(Files.newOutputStream(file))) {
            append(archive, "debian-binary", Files.writeString(workspace.newPath(), "2.0\n"));
            append(archive, "control.tar.gz", packed(control));
            append(archive, "data.tar.gz", packed(data));
        }
        return file;
    }

    private Tree control(Tree data) throws IOException {
        StringBuilder sums = new StringBuilder();
        long kibibytes = 0;
        for (Map.Entry<String, Tree.Node> named : data.nodes().entrySet()) {
            if (named.getValue() instanceof Tree.File file && named.getKey().startsWith("usr/")) {
                byte[] bytes = file.source().read();
                sums.append(DigestUtils.md5Hex(bytes) + "  " + named.getKey() + "\n");
                kibibytes += Math.ceilDiv(bytes.length, 1024);
            }
        }
        return new Tree().text("md5sums", sums.toString()).text("control", fields(kibibytes));
    }

    private String changelog() {
        Stamp stamp = contents.stamp();
        return "%s (%s) stable; urgency=medium\n\n  * Built from commit %s. NEWS.gz lists the changes.\n\n -- %s  %s\n"
                .formatted(
                        contents.product().name(),
                        stamp.packageVersion(),
                        stamp.commit(),
                        Publisher.fromEnvironment().maintainer(),
                        DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss Z", Locale.US)
                                .format(stamp.time().atOffset(ZoneOffset.UTC)));
    }

    private String fields(long kibibytes) throws IOException {
        Product product = contents.product();
        List<String> fields = new ArrayList<>(List.of(
                "Package: " + product.name(),
                "Version: " + contents.stamp().packageVersion(),
                "Architecture: " + contents.stamp().architecture(),
                "Maintainer: " + Publisher.fromEnvironment().maintainer(),
                "Section: database",
                "Priority: optional",
                "Installed-Size: " + kibibytes,
                "Depends: " + new SystemFiles(workspace, debian, contents.jre()).depends()
                        + (product.units().isEmpty() ? "" : ", systemd | systemd-sysusers")));
        if (product.isServer()) {
            fields.add("Conflicts: etcd-client, etcd-server");
            fields.add("Provides: etcd-client (= %1$s), etcd-server (= %1$s)".formatted(Release.ETCD));
        }
        fields.add("Description: " + product.main().summary);
        fields.add(" " + SystemPackage.DESCRIPTION);
        return String.join("\n", fields) + "\n";
    }

    private Path packed(Tree tree) throws IOException {
        return Tarball.compressed(new Tree().add(".", tree), contents.stamp().time(), workspace.newPath())
                .file();
    }

    private void append(ArArchiveOutputStream archive, String name, Path file) throws IOException {
        archive.putArchiveEntry(new ArArchiveEntry(
                name,
                Files.size(file),
                0,
                0,
                REGULAR_FILE | Tree.PLAIN,
                contents.stamp().time().getEpochSecond()));
        Files.copy(file, archive);
        archive.closeArchiveEntry();
    }
}
