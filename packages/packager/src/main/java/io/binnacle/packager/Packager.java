package io.binnacle.packager;

import io.binnacle.base.FileFault;
import io.binnacle.base.Release;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.codec.digest.DigestUtils;

/** The program behind {@code packages/build} and {@code packages/install}. */
final class Packager {
    private Packager() {}

    /** Takes the checkout, the script's name, and then the user's arguments. */
    public static void main(String[] arguments) {
        Path root = Path.of(arguments[0]);
        String script = arguments[1];
        try {
            switch (Request.parse(root, script, List.of(arguments).subList(2, arguments.length))) {
                case Request.Help _ -> System.out.print(Request.USAGE);
                case Request.Build build -> build(Workspace.open(root), build);
                case Request.Install(Product product, Path prefix) -> install(Workspace.open(root), product, prefix);
                case Request.Uninstall(Product product, Path prefix) -> new Prefix(prefix, product).uninstall();
            }
        } catch (IOException failed) {
            String why = failed instanceof FileSystemException onFile
                    ? onFile.getFile() + ": " + FileFault.reason(failed)
                    : failed.getMessage();
            System.err.println("packages/" + script + ": " + why);
            System.exit(1);
        }
    }

    private static void build(Workspace workspace, Request.Build request) throws IOException {
        Set<Request.Format> formats = request.formats();
        boolean forHost = request.architecture().equals(Stamp.hostArchitecture());
        boolean plain = forHost && formats.equals(Set.of(Request.Format.TAR));
        if (formats.contains(Request.Format.RPM)) Workspace.require("rpmbuild", "install rpm");
        if (!plain) Workspace.require("readelf", "install binutils, or run packages/build tar");
        Optional<Debian> debian =
                plain ? Optional.empty() : Optional.of(Debian.download(workspace, request.architecture()));
        if (formats.contains(Request.Format.IMAGE)) {
            Workspace.require(debian.orElseThrow().triplet() + "-gcc", "install it, or run packages/build tar deb");
        }
        Path out = Files.createDirectories(request.out());
        Contents contents = new Contents(workspace, request.product(), debian);
        Stamp stamp = contents.stamp();
        String name = request.product().name();
        String stem = name + "-" + stamp.version() + "-linux-" + stamp.architecture();
        String variant = request.trained() ? "-trained" : "";
        boolean trainsImage = formats.contains(Request.Format.IMAGE)
                && forHost
                && request.product().isServer()
                && !"off".equals(System.getenv("BINNACLE_AOT"));
        Optional<Tree> caches = request.trained() || trainsImage ? Optional.of(contents.train()) : Optional.empty();
        if (formats.contains(Request.Format.TAR)) {
            Tree tree = new Tree().add(stem, contents.standalone());
            if (request.trained()) tree.add(stem, caches.orElseThrow());
            publish(
                    Tarball.compressed(tree, stamp.time(), workspace.newPath()).file(),
                    out,
                    stem + variant + ".tar.gz");
        }
        if (formats.contains(Request.Format.DEB)) {
            publish(
                    new Deb(workspace, debian.orElseThrow(), contents).write(),
                    out,
                    name + "_" + stamp.version() + "_" + stamp.architecture() + ".deb");
        }
        if (formats.contains(Request.Format.RPM)) {
            publish(
                    new Rpm(workspace, debian.orElseThrow(), contents).write(),
                    out,
                    name + "-" + stamp.version() + "-1." + debian.orElseThrow().processor() + ".rpm");
        }
        if (formats.contains(Request.Format.IMAGE)) {
            Image image = new Image(workspace, debian.orElseThrow(), contents, caches);
            publish(image.write(false), out, stem + variant + ".oci.tar");
            publish(image.write(true), out, stem + variant + "-shell.oci.tar");
        }
    }

    private static void publish(Path made, Path out, String name) throws IOException {
        Path partial = Files.move(made, out.resolve(name + ".partial"), StandardCopyOption.REPLACE_EXISTING);
        Path file = Files.move(partial, out.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        Files.writeString(
                out.resolve(name + ".sha256"), DigestUtils.sha256Hex(Files.readAllBytes(file)) + "  " + name + "\n");
        System.out.println(file + ": " + Math.round(Files.size(file) / 1e6) + " MB");
    }

    private static void install(Workspace workspace, Product product, Path directory) throws IOException {
        Prefix prefix = new Prefix(directory, product);
        prefix.requireFree(Contents.commands(product, "..")); // the likely conflict, found before the long part
        Contents contents = new Contents(workspace, product, Optional.empty());
        prefix.install(contents.installed(directory), contents.stamp().time());
        if (product.isServer()) {
            workspace.run(List.of(directory.resolve(product.home() + "/train").toString()));
        }
        System.out.println("installed " + product.name() + " " + Release.running() + "; its commands are in "
                + directory.resolve("bin"));
    }
}
