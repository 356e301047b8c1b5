package io.binnacle.packager;

import io.binnacle.base.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What a product's Debian and RPM packages have in common. */
record SystemPackage(Workspace workspace, Contents contents) {
    static final String DESCRIPTION = "Compatible with etcd " + Release.ETCD + ". Brings its own Java runtime.";

    /** The files, relative to the root directory. */
    Tree files() throws IOException {
        Product product = contents.product();
        Tree files = new Tree();
        contents.installed(Path.of("/usr")).nodes().forEach((path, node) -> {
            if (path.startsWith("share/man/") && node instanceof Tree.File page) {
                files.gzip("usr/" + path + ".gz", page.source());
            } else {
                files.put("usr/" + path, node);
            }
        });
        if (product.units().isEmpty()) return files;
        // The backup's settings may come to hold a store's password.
        String text = source("packages/systemd/" + Path.of(settings()).getFileName());
        return files.text(settings(), text, product.isServer() ? Tree.PLAIN : 0600);
    }

    /** The one file that an upgrade must not replace. */
    String settings() {
        return "etc/etcd/" + contents.product().main().command + ".env";
    }

    /** A script of a product that has units. */
    String script(String path) throws IOException {
        Product product = contents.product();
        return source(path)
                .replace("#FUNCTIONS#\n", source("packages/.functions"))
                .replace("@NAME@", product.name())
                .replace("@SERVICE@", product.units().getFirst())
                .replace("@UNITS@", String.join(" ", product.units()));
    }

    String source(String path) throws IOException {
        return Files.readString(workspace.root().resolve(path));
    }
}
