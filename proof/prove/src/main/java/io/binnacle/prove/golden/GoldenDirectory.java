package io.binnacle.prove.golden;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.prove.cluster.MemberDamage;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Texts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.zip.GZIPInputStream;

/**
 * A recorded data directory and its known contents. The layout is described in the README next to the recordings.
 * Immutable.
 *
 * @param source the directory that holds {@code files} and {@code manifest.json}
 * @param manifest the expected facts
 */
public record GoldenDirectory(String name, Path source, JsonNode manifest) {

    /** Reads one recording from the directory of all recordings. */
    public static GoldenDirectory read(Path all, String name) {
        Path source = all.resolve(name);
        return new GoldenDirectory(name, source, Texts.json(source.resolve("manifest.json")));
    }

    /** The recordings that a single member can serve: those with one voter and known live keys. */
    public static List<GoldenDirectory> singleMembers(Path all) throws IOException {
        List<GoldenDirectory> found = new ArrayList<>();
        try (var names = Files.newDirectoryStream(all)) {
            for (Path path : names) {
                GoldenDirectory directory = read(all, String.valueOf(path.getFileName()));
                JsonNode facts = directory.manifest;
                if (facts.path("members").size() == 1
                        && facts.path("confState").path("voters").size() == 1
                        && facts.has("live")) {
                    found.add(directory);
                }
            }
        }
        found.sort(Comparator.comparing(GoldenDirectory::name));
        return found;
    }

    /** Restores the directory as recorded, and returns its member. Large files are written sparse. */
    public ServerSetup restore(Path target) throws IOException {
        Files.createDirectories(target);
        for (JsonNode file : manifest.path("files")) {
            String path = file.path("path").asText();
            Path to = target.resolve(path);
            if (path.endsWith("/")) {
                Files.createDirectories(to);
                continue;
            }
            Path parent = to.getParent();
            if (parent != null) Files.createDirectories(parent);
            String stored = file.path("stored").asText(path);
            try (InputStream in = open(source.resolve("files").resolve(stored))) {
                Files.copy(in, to);
            }
            MemberDamage.cut(to, file.path("length").asLong());
        }
        owned(target);
        JsonNode member = manifest.at("/members/0");
        String peerUrl = member.at("/peerURLs/0").asText();
        return ServerSetup.continuing(target, member.path("name").asText(), peerUrl);
    }

    private static InputStream open(Path file) throws IOException {
        InputStream raw = Files.newInputStream(file);
        return file.toString().endsWith(".gz") ? new GZIPInputStream(raw) : raw;
    }

    private static void owned(Path root) throws IOException {
        try (var all = Files.walk(root)) {
            for (Path path : (Iterable<Path>) all::iterator) {
                String mode = Files.isDirectory(path) ? "rwx------" : "rw-------";
                Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
            }
        }
    }
}
