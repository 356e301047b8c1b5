package io.binnacle.packager;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What all packages of a product are made from: a fresh runtime, its licences, and what goes with the commands. */
final class Contents {
    private static final List<String> EXAMPLES =
            List.of("compose", "grafana", "kubernetes", "prometheus", "systemd", "tls");

    private final Workspace workspace;
    private final Product product;
    private final Stamp stamp;
    private final Path directory;
    private final Tree runtime;
    private final List<Component> components;
    private @Nullable Tree share;

    /** Without Debian's packages, it is for this host and trusts the certificate authorities of this JDK. */
    Contents(Workspace workspace, Product product, Optional<Debian> debian) throws IOException {
        this.workspace = workspace;
        this.product = product;
        String host = Stamp.hostArchitecture();
        stamp = Stamp.of(workspace, debian.map(Debian::architecture).orElse(host));
        directory = workspace.newPath();
        List<String> refresh = new ArrayList<>(List.of("packages/.refresh"));
        for (Program program : product.programs()) refresh.add(program.module);
        workspace.run(refresh);

        System.err.println("binnacle: assembling the runtime ...");
        List<String> build = new ArrayList<>(List.of("env", "BINNACLE_AOT=off", "packages/runtime/build"));
        Path jdk = Path.of(System.getProperty("java.home"));
        if (!stamp.architecture().equals(host)) {
            jdk = debian.orElseThrow().jdk();
            build.addAll(List.of("--jdk", jdk.toString()));
        }
        if (!product.isServer()) build.add(product.name().replace("binnacle-", "--"));
        build.add(directory.toString());
        workspace.run(build);
        Files.delete(directory.resolve(".made")); // packages/runtime/build must not take an installation for its own

        Libraries libraries = new Libraries(workspace.root());
        for (Program program : product.programs()) {
            for (String jar : jars(program)) libraries.add(program, directory.resolve(jar));
        }
        components = new ArrayList<>(libraries.components());
        components.add(Component.javaRuntime(jdk));
        if (debian.isPresent()) components.addAll(debian.orElseThrow().installAuthorities(jre()));
        runtime = Tree.of(directory);
    }

    Product product() {
        return product;
    }

    Stamp stamp() {
        return stamp;
    }

    Path jre() {
        return directory.resolve("jre");
    }

    /** A copy of the runtime, without caches. */
    Tree runtime() {
        return new Tree().add(runtime);
    }

    /** A program's class path within the runtime, in the order of its launcher. */
    List<String> jars(Program program) throws IOException {
        return Files.readAllLines(directory.resolve(program.library + ".jars"));
    }

    /** Where within the runtime a program looks for its cache. */
    String cache(Program program) throws IOException {
        return program.trained().library + "-"
                + Files.readString(directory.resolve("lib/id")).strip() + ".aot";
    }

    /** Makes the caches. They record the jars' times, so the jars first get the time they will have when unpacked. */
    Tree train() throws IOException {
        Tree caches = new Tree();
        for (Program program : product.programs()) {
            for (String jar : jars(program)) {
                Files.setLastModifiedTime(directory.resolve(jar), FileTime.from(stamp.time()));
            }
        }
        for (Program program : product.commands()) caches.copy(cache(program), directory.resolve(cache(program)));
        workspace.run(
                List.of("env", "BINNACLE_AOT=on", directory.resolve("train").toString()));
        return caches;
    }

    /** The licences and the bill of materials, for the runtime and these further components. */
    Tree legal(List<Component> further) {
        return BillOfMaterials.of(
                        product,
                        stamp,
                        Stream.concat(components.stream(), further.stream()).toList())
                .copy("LICENSE", workspace.root().resolve("LICENSE"))
                .copy("NOTICE", workspace.root().resolve("NOTICE"));
    }

    /** Everything in one directory. */
    Tree standalone() throws IOException {
        Tree tree = runtime().add(legal(List.of())).add("share", share());
        if (!product.isServer()) return tree;
        return tree.copy("README", workspace.root().resolve("packages/runtime/README"))
                .copy("bin/cluster", workspace.root().resolve("bin/cluster"));
    }

    /** Everything in its usual place under a prefix. */
    Tree installed(Path prefix) throws IOException {
        Path systemd = workspace.root().resolve("packages/systemd");
        Tree tree = commands(product, "..")
                .add(product.home(), runtime().add(legal(List.of())))
                .add("share", share());
        if (!product.units().isEmpty())
            tree.copy("lib/sysusers.d/" + product.name() + ".conf", systemd.resolve("etcd.conf"));
        String program = product.home() + "/bin/" + product.main().command;
        String quoted = "\"" + prefix.resolve(program).toString().replace("%", "%%") + "\"";
        for (String unit : product.units()) {
            tree.text(
                    "lib/systemd/system/" + unit,
                    Files.readString(systemd.resolve(unit)).replace("/usr/" + program, quoted));
        }
        return tree;
    }

    /** A directory {@code bin} with links to the launchers under the given prefix. */
    static Tree commands(Product product, String prefix) {
        Tree tree = new Tree();
        for (Program program : product.commands()) {
            tree.link("bin/" + program.command, prefix + "/" + product.home() + "/bin/" + program.command);
        }
        return tree;
    }

    private Tree share() throws IOException {
        if (share != null) return share;
        Tree tree = new Tree();
        for (Program program : product.commands()) {
            tree.add(new Manual(workspace, onHost(program == Program.BINNACLE ? Program.CONSOLE : program), program)
                    .files(stamp));
        }
        for (String name : EXAMPLES) {
            Path example = workspace.root().resolve("packages/" + name);
            for (Map.Entry<String, Tree.Node> named : Tree.of(example).nodes().entrySet()) {
                if (!(named.getValue() instanceof Tree.File file)) continue;
                String text = Files.readString(example.resolve(named.getKey()))
                        .replaceAll("[\\d.]+-binnacle\\.\\S+", stamp.imageTag())
                        .replace(
                                Publisher.LOCAL_REGISTRY,
                                Publisher.fromEnvironment().registry());
                tree.text("doc/" + product.name() + "/examples/" + name + "/" + named.getKey(), text, file.mode());
            }
        }
        share = tree;
        return tree;
    }

    /** Runs a program with this JVM, since the runtime's may be for another processor. */
    private List<String> onHost(Program program) throws IOException {
        String at = directory + "/";
        return List.of(
                System.getProperty("java.home") + "/bin/java",
                "@" + at + program.library + ".options",
                "-cp",
                at + String.join(":" + at, jars(program)),
                program.mainClass);
    }
}
