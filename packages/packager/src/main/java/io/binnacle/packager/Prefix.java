package io.binnacle.packager;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.commons.io.file.PathUtils;

/** A directory that a product shares with other software. A list records what is ours; nothing else is touched. */
final class Prefix {
    private final Path directory;
    private final Product product;
    private final Path list;
    private final SortedSet<String> ours = new TreeSet<>();

    Prefix(Path directory, Product product) throws IOException {
        this.directory = directory;
        this.product = product;
        list = directory.resolve(product.home() + "/installed");
        if (Files.exists(list)) ours.addAll(Files.readAllLines(list));
    }

    void requireFree(Tree tree) throws PackagingFailure {
        for (Map.Entry<String, Tree.Node> named : tree.nodes().entrySet()) {
            Path path = directory.resolve(named.getKey());
            boolean shared = named.getValue() instanceof Tree.Directory && Files.isDirectory(path);
            if (!shared && exists(path) && !ours.contains(named.getKey())) {
                throw new PackagingFailure(
                        path + " was not installed by this script: move it, or choose another prefix");
            }
        }
    }

    /** Installs or upgrades. Files are listed before they are made, so an interrupted run can be repeated or undone. */
    void install(Tree offered, Instant time) throws IOException {
        Tree tree = new Tree();
        offered.nodes().forEach((name, node) -> {
            if (!hidesUnit(name)) tree.put(name, node);
        });
        requireFree(tree);
        for (String name : tree.nodes().keySet()) {
            if (!exists(directory.resolve(name))) ours.add(name);
        }
        Files.createDirectories(directory.resolve(product.home()));
        saveList();
        for (Map.Entry<String, Tree.Node> named : tree.nodes().entrySet()) {
            create(directory.resolve(named.getKey()), named.getValue(), time);
        }
        removeAllBut(tree.nodes().keySet());
        saveList();
    }

    void uninstall() throws IOException {
        if (!Files.exists(list)) throw new PackagingFailure(product.name() + " is not installed in " + directory);
        removeAllBut(Set.of());
        Files.delete(list);
        removeAllBut(Set.of()); // the directories that held the list
    }

    /** systemd prefers a unit in {@code /usr/local} to the system's, whose member would then found an empty store. */
    private boolean hidesUnit(String name) {
        if (!directory.normalize().endsWith("usr/local")
                || !name.startsWith("lib/systemd/system/")
                || ours.contains(name)) {
            return false;
        }
        for (String above : List.of("..", "../..")) {
            Path unit = directory.resolve(above).resolve(name).normalize();
            if (Files.exists(unit)) {
                System.err.println(unit + " stays in force, so our unit is left out. To move its member, point its"
                        + " ExecStart at the program in " + directory.resolve("bin"));
                return true;
            }
        }
        return false;
    }

    /** A file is never written in place, because a running member has it mapped. */
    private static void create(Path path, Tree.Node node, Instant time) throws IOException {
        switch (node) {
            case Tree.Directory _ -> Files.createDirectories(path);
            case Tree.Link(String target) -> {
                Files.deleteIfExists(path);
                Files.createSymbolicLink(path, Path.of(target));
            }
            case Tree.File(int mode, Tree.Source source) -> {
                Files.deleteIfExists(path);
                Files.write(path, source.read());
                Files.setAttribute(path, "unix:mode", mode);
                Files.setLastModifiedTime(path, FileTime.from(time));
            }
        }
    }

    private void removeAllBut(Set<String> kept) throws IOException {
        Path libraries = directory.resolve(product.home() + "/lib");
        if (Files.isDirectory(libraries)) {
            try (DirectoryStream<Path> caches = Files.newDirectoryStream(libraries, "*.aot")) {
                for (Path cache : caches) Files.delete(cache);
            }
        }
        for (String name : List.copyOf(ours.reversed())) {
            Path path = directory.resolve(name);
            boolean inUse = Files.isDirectory(path) && !PathUtils.isEmptyDirectory(path);
            if (kept.contains(name) || inUse) continue;
            Files.deleteIfExists(path);
            ours.remove(name);
        }
    }

    private void saveList() throws IOException {
        Files.move(Files.write(list.resolveSibling("installed.new"), ours), list, StandardCopyOption.ATOMIC_MOVE);
    }

    private static boolean exists(Path path) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }
}
