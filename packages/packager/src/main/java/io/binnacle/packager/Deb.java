package io.binnacle.packager;

import io.binnacle.base.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveOutputStream;

/** A Debian package. Its scripts are in {@code packages/deb}. */
record Deb(Workshop shop, Debian debian, Contents contents) {
    private static final int REGULAR_FILE = 0100000;

    Path write() throws IOException {
        Product product = contents.product();
        Tree data = new Tree();
        // Debian's zsh does not look in the usual directory.
        contents.installed(Path.of("/usr"))
                .nodes()
                .forEach((path, node) ->
                        data.put("usr/" + path.replace("zsh/site-functions", "zsh/vendor-completions"), node));
        data.text(
                "usr/share/doc/" + product.name() + "/copyright",
                source("NOTICE") + "\nThese files are in /usr/" + product.home() + ".\n");
        Tree control = control(data);
        if (!product.units().isEmpty()) addService(data, control);

        Path file = shop.newPath();
        try (ArArchiveOutputStream archive = new ArArchiveOutputStream(Files.newOutputStream(file))) {
            append(archive, "debian-binary", Files.writeString(shop.newPath(), "2.0\n"));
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

    private void addService(Tree data, Tree control) throws IOException {
        Product product = contents.product();
        String settings = product.main().command + ".env";
        // The backup's settings may come to hold a store's password.
        data.text(
                "etc/etcd/" + settings, source("packages/systemd/" + settings), product.isServer() ? Tree.PLAIN : 0600);
        control.text("conffiles", "/etc/etcd/" + settings + "\n");
        if (product.isServer()) control.text("preinst", source("packages/deb/preinst"), Tree.EXECUTABLE);
        for (String script : List.of("postinst", "prerm", "postrm")) {
            String text = source("packages/deb/" + script)
                    .replace("@NAME@", product.name())
                    .replace("@SERVICE@", product.units().getFirst())
                    .replace("@UNITS@", String.join(" ", product.units()));
            control.text(script, text, Tree.EXECUTABLE);
        }
    }

    private String fields(long kibibytes) throws IOException {
        Product product = contents.product();
        List<String> fields = new ArrayList<>(List.of(
                "Package: " + product.name(),
                "Version: " + contents.stamp().debianVersion(),
                "Architecture: " + contents.stamp().architecture(),
                "Maintainer: The Binnacle project",
                "Section: database",
                "Priority: optional",
                "Installed-Size: " + kibibytes,
                "Depends: " + new SystemFiles(shop, debian, contents.jre()).depends()
                        + (product.units().isEmpty() ? "" : ", systemd | systemd-sysusers")));
        if (product.isServer()) {
            fields.add("Conflicts: etcd-client, etcd-server");
            fields.add("Provides: etcd-client (= %1$s), etcd-server (= %1$s)".formatted(Release.ETCD));
        }
        fields.add("Description: " + product.main().summary);
        fields.add(" Compatible with etcd " + Release.ETCD + ". Brings its own Java runtime.");
        return String.join("\n", fields) + "\n";
    }

    private String source(String path) throws IOException {
        return Files.readString(shop.root().resolve(path));
    }

    private Path packed(Tree tree) throws IOException {
        return Tarball.compressed(new Tree().add(".", tree), contents.stamp().time(), shop.newPath())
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
