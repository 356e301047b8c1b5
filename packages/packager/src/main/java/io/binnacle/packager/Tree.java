package io.binnacle.packager;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/** The files of a package, by relative path and in a fixed order. It keeps no owner, time or umask of the host. */
final class Tree {
    static final int PLAIN = 0644;
    static final int EXECUTABLE = 0755;

    sealed interface Node {}

    record Directory(int mode) implements Node {}

    record Link(String target) implements Node {}

    record File(int mode, Source source) implements Node {}

    /** Reads a file only when it is needed, so that one at a time is in memory. */
    @FunctionalInterface
    interface Source {
        byte[] read() throws IOException;
    }

    private final SortedMap<String, Node> nodes = new TreeMap<>();

    /** What a directory holds now. Links stay links. */
    static Tree of(Path directory) throws IOException {
        Tree tree = new Tree();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.toList()) {
                String name = directory.relativize(path).toString();
                if (Files.isSymbolicLink(path)) {
                    tree.link(name, Files.readSymbolicLink(path).toString());
                } else if (Files.isRegularFile(path)) {
                    tree.copy(name, path);
                }
            }
        }
        return tree;
    }

    /** Each directory precedes what it holds. */
    SortedMap<String, Node> nodes() {
        return Collections.unmodifiableSortedMap(nodes);
    }

    /** Adds or replaces a node, and adds the directories above it. */
    Tree put(String path, Node node) {
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            nodes.putIfAbsent(path.substring(0, slash), new Directory(EXECUTABLE));
        }
        nodes.put(path, node);
        return this;
    }

    Tree copy(String path, Path file) {
        return put(path, new File(Files.isExecutable(file) ? EXECUTABLE : PLAIN, () -> Files.readAllBytes(file)));
    }

    Tree text(String path, String text) {
        return text(path, text, PLAIN);
    }

    Tree text(String path, String text, int mode) {
        return put(path, new File(mode, () -> text.getBytes(StandardCharsets.UTF_8)));
    }

    Tree gzip(String path, Source plain) {
        return put(path, new File(PLAIN, () -> {
            GzipParameters best = new GzipParameters();
            best.setCompressionLevel(Deflater.BEST_COMPRESSION);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (GzipCompressorOutputStream out = new GzipCompressorOutputStream(bytes, best)) {
                out.write(plain.read());
            }
            return bytes.toByteArray();
        }));
    }

    Tree link(String path, String target) {
        return put(path, new Link(target));
    }

    Tree add(String directory, Tree other) {
        other.nodes.forEach((path, node) -> put(directory + "/" + path, node));
        return this;
    }

    Tree add(Tree other) {
        nodes.putAll(other.nodes);
        return this;
    }
}
