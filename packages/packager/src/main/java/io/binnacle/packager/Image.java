package io.binnacle.packager;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A product's container images. The layers are the runtime, the caches if there are any, and the system files. Only
 * the last differs between the images with and without a shell.
 */
final class Image {
    private static final String SHELL_COMMANDS =
            "bash cat chmod chown cp cut date df du env grep head id ls mkdir mv rm sed sh sleep tail tr wc";

    private final Workspace workspace;
    private final Debian debian;
    private final Contents contents;
    private final Product product;
    private final String home;
    private final List<Tarball> common = new ArrayList<>();

    Image(Workspace workspace, Debian debian, Contents contents, Optional<Tree> caches) throws IOException {
        this.workspace = workspace;
        this.debian = debian;
        this.contents = contents;
        product = contents.product();
        home = "usr/" + product.home();
        Tree runtime = contents.runtime();
        for (Program program : product.programs()) runtime.copy(program.launcher(), launcher(program));
        common.add(layer(new Tree().add(home, runtime).add("usr/local", Contents.commands(product, "/usr"))));
        if (caches.isPresent()) common.add(layer(new Tree().add(home, caches.orElseThrow())));
    }

    Path write(boolean shell) throws IOException {
        List<Tarball> layers = new ArrayList<>(common);
        layers.add(layer(system(shell)));
        Stamp stamp = contents.stamp();
        String name = Publisher.fromEnvironment().registry() + "/" + product.main().command + ":" + stamp.imageTag()
                + (shell ? "-shell" : "");
        Path file = workspace.newPath();
        Tarball.write(OciLayout.of(name, stamp, settings(), layers), stamp.time(), Files.newOutputStream(file));
        return file;
    }

    /** There is no data directory, because a new volume would take on its owner rather than the container's user. */
    private Tree system(boolean shell) throws IOException {
        SystemFiles system = new SystemFiles(workspace, debian, contents.jre());
        system.addUnicodeLocale();
        if (!product.equals(Product.BACKUP)) system.addCommand("stty"); // hides a typed password
        if (shell) {
            for (String command : SHELL_COMMANDS.split(" ", -1)) system.addCommand(command);
        }
        return system.tree()
                .add(debian.inventory(system.components()))
                .add(home, contents.legal(system.components()))
                .text("etc/passwd", "root:x:0:0::/:/bin/sh\nnonroot:x:65532:65532::/:/bin/sh\n")
                .text("etc/group", "root:x:0:\nnonroot:x:65532:\n")
                .text("etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns\n")
                .put("tmp", new Tree.Directory(01777));
    }

    /** The user is root, because kubeadm's pods name none and their keys belong to root. */
    private ObjectNode settings() {
        ObjectNode settings =
                JsonNodeFactory.instance.objectNode().put("User", "0").put("WorkingDir", "/");
        settings.putArray("Env").add("PATH=/usr/local/bin:/usr/bin");
        settings.putArray("Cmd").add(product.main().command);
        settings.putObject("Labels")
                .put("org.opencontainers.image.title", product.name())
                .put("org.opencontainers.image.version", contents.stamp().version())
                .put("org.opencontainers.image.revision", contents.stamp().commit());
        if (product.isServer()) {
            settings.put("WorkingDir", "/var/lib/etcd"); // as in etcd's image
            settings.putObject("Volumes").putObject("/var/lib/etcd");
            ObjectNode ports = settings.putObject("ExposedPorts");
            ports.putObject("2379/tcp");
            ports.putObject("2380/tcp");
        }
        return settings;
    }

    private Path launcher(Program program) throws IOException {
        String at = "/" + home + "/";
        Path file = workspace.newPath();
        workspace.ask(List.of(
                debian.triplet() + "-gcc",
                "--sysroot=" + debian.root(),
                // A cross compiler would prefer its own C library.
                "-B" + debian.root().resolve("usr/lib/" + debian.triplet()),
                "-I=/usr/include",
                "-I=/usr/include/" + debian.triplet(),
                "-Os",
                "-s",
                "-o",
                file.toString(),
                "packages/oci/launcher.c",
                define("PROGRAM", program.command),
                define("CONSOLE", at + Program.CONSOLE.launcher()),
                define("JAVA", at + "jre/bin/java"),
                define("OPTIONS", at + program.library + ".options"),
                define("CACHE", at + contents.cache(program)),
                define("CLASS_PATH", at + String.join(":" + at, contents.jars(program))),
                define("MAIN_CLASS", program.mainClass)));
        return file;
    }

    private static String define(String name, String text) {
        return "-D" + name + "=\"" + text + "\"";
    }

    private Tarball layer(Tree tree) throws IOException {
        return Tarball.compressed(tree, contents.stamp().time(), workspace.newPath());
    }
}
