package io.binnacle.console.source;

import io.binnacle.base.text.ReportText;
import io.binnacle.io.DataLayout;
import io.binnacle.toolkit.store.Scratch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files at and below a path, which may lead into an archive. {@link Extractor} looks into each of them.
 *
 * @param root the part of the path that is on disk: a folder or a file
 */
public record FileTree(Path place, Path root) {
    private static final int FILES_MAX = 20_000;

    /** What lies beside a member's database is unfinished or damaged. */
    private static final Pattern LEFTOVER =
            Pattern.compile("/member/snap/(db\\.(tmp.*|damaged|fetched|standin)|tmp\\d+)$");

    /** The folders of a data directory that hold states which its member has given up. */
    private static final Pattern SET_ASIDE =
            Pattern.compile("member[._-](old|bak|backup|orig).*|quarantine-.*|restore\\.part");

    public static FileTree at(Path place) throws Problem {
        if (Files.isDirectory(place)) return new FileTree(place, place);
        for (Path file = place; file != null; file = file.getParent()) {
            if (Files.isRegularFile(file)) return new FileTree(place, file);
        }
        throw Problem.missing("there is no file " + place);
    }

    /** Whether an entry is at the path, or is below it and no leftover of a member. */
    boolean contains(TreeEntry entry) {
        if (entry.path().equals(place.toString())) return true;
        return (place.equals(root) || entry.path().startsWith(place + "/"))
                && !LEFTOVER.matcher(entry.path()).find();
    }

    /** Whether an entry is in the tree, or is an archive on the way to it. */
    boolean includes(TreeEntry entry) {
        return contains(entry) || place.toString().startsWith(entry.path() + "/");
    }

    /** An entry's path from the folder that was given, or from the folder of the file that was. */
    String name(TreeEntry entry) {
        Path file = entry.file();
        Path onDisk = file.equals(root) ? file.getFileName() : root.relativize(file);
        return ReportText.printable(
                onDisk + entry.path().substring(file.toString().length()));
    }

    /** Each file on disk once. Links come last, so that a file keeps its own name. */
    List<TreeEntry> list() throws IOException {
        List<TreeEntry> entries = new ArrayList<>();
        Set<Path> seen = new HashSet<>();
        // A link to a folder above the root is a loop too.
        for (Path above = root.toRealPath().getParent(); above != null; above = above.getParent()) seen.add(above);
        Deque<Path> pending = new ArrayDeque<>(List.of(root));
        for (int count = 0; !pending.isEmpty(); count++) {
            if (count + pending.size() > FILES_MAX)
                throw Problem.invalid(place + " has over " + FILES_MAX + " files: name a folder or a file in it");
            Path path = pending.removeFirst();
            try {
                if (!seen.add(path.toRealPath())) continue;
                if (Files.isRegularFile(path)) add(entries, path);
                if (Files.isDirectory(path)) queueChildren(path, pending);
            } catch (FileSystemException _) {
                // A broken link or a closed folder may hide a snapshot. Reading it fails too, which names it.
                add(entries, path, LinkOption.NOFOLLOW_LINKS);
            }
        }
        entries.sort(Comparator.comparing(TreeEntry::file));
        return entries;
    }

    private static void queueChildren(Path folder, Deque<Path> pending) throws IOException {
        boolean isData = Files.exists(folder.resolve(DataLayout.DATABASE));
        try (Stream<Path> children = Files.list(folder)) {
            children.filter(child -> !Scratch.is(child))
                    .filter(child -> !isData
                            || !SET_ASIDE
                                    .matcher(child.getFileName().toString())
                                    .matches())
                    .limit(FILES_MAX)
                    .sorted()
                    .forEach(child -> {
                        if (Files.isSymbolicLink(child)) {
                            pending.addLast(child);
                        } else {
                            pending.addFirst(child);
                        }
                    });
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    private static void add(List<TreeEntry> entries, Path file, LinkOption... links) throws IOException {
        try {
            BasicFileAttributes facts = Files.readAttributes(file, BasicFileAttributes.class, links);
            entries.add(new TreeEntry(
                    file,
                    file.toString(),
                    List.of(),
                    facts.size(),
                    facts.lastModifiedTime().toInstant()));
        } catch (NoSuchFileException _) {
            // It was renamed or rotated away since its folder was listed.
        }
    }
}
