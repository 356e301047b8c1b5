package io.binnacle.embedded;

import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The few files of a member whose data lives on the heap. It has no modes, and nothing to sync. Thread-safe. */
final class MemoryDisk implements Disk {

    private static final MemoryFile.Content DIRECTORY = new MemoryFile.Content(0);

    private final Map<Path, MemoryFile.Content> entries = new HashMap<>();
    private long filesCreated;

    @Override
    public synchronized DiskFile open(Path path, Open how) throws IOException {
        boolean creates = how != Open.READ && how != Open.WRITE && !exists(path);
        if (creates || how == Open.CREATE_NEW) add(path, new MemoryFile.Content(++filesCreated));
        MemoryFile file = new MemoryFile(path, content(path));
        if (how == Open.CREATE_OR_TRUNCATE) file.truncate(0);
        return file;
    }

    @Override
    public synchronized boolean exists(Path path) {
        return entries.containsKey(path);
    }

    @Override
    public synchronized boolean isDirectory(Path path) {
        return DIRECTORY.equals(entries.get(path));
    }

    @Override
    public long size(Path path) throws IOException {
        return new MemoryFile(path, content(path)).size();
    }

    @Override
    public Object fileKey(Path path) throws IOException {
        return content(path);
    }

    @Override
    public long createdNanos(Path path) throws IOException {
        return content(path).created;
    }

    @Override
    public synchronized List<String> list(Path directory) throws IOException {
        if (!isDirectory(directory)) throw new NoSuchFileException(directory.toString());
        return entries.keySet().stream()
                .filter(path -> directory.equals(path.getParent()))
                .map(path -> directory.relativize(path).toString())
                .sorted()
                .toList();
    }

    @Override
    public synchronized void createDirectories(Path directory) {
        for (Path path = directory; path != null; path = path.getParent()) entries.putIfAbsent(path, DIRECTORY);
    }

    @Override
    public void chmod(Path path, int mode) {}

    @Override
    public synchronized void rename(Path from, Path to) throws IOException {
        if (!exists(from)) throw new NoSuchFileException(from.toString());
        if (from.equals(to)) return;
        if (exists(to)) delete(to);
        for (Map.Entry<Path, MemoryFile.Content> entry : new TreeMap<>(entries).entrySet()) { // parents first
            if (entry.getKey().startsWith(from)) add(to.resolve(from.relativize(entry.getKey())), entry.getValue());
        }
        deleteTree(from);
    }

    @Override
    public synchronized void link(Path file, Path name) throws IOException {
        add(name, content(file));
    }

    @Override
    public synchronized void delete(Path path) throws IOException {
        if (isDirectory(path) && !list(path).isEmpty()) throw new DirectoryNotEmptyException(path.toString());
        if (entries.remove(path) == null) throw new NoSuchFileException(path.toString());
    }

    @Override
    public synchronized void deleteTree(Path directory) {
        entries.keySet().removeIf(path -> path.startsWith(directory));
    }

    @Override
    public void syncDirectory(Path directory) {}

    private void add(Path path, MemoryFile.Content content) throws IOException {
        Path parent = path.getParent();
        if (parent == null || !isDirectory(parent)) throw new NoSuchFileException(path.toString());
        if (entries.putIfAbsent(path, content) != null) throw new FileAlreadyExistsException(path.toString());
    }

    private synchronized MemoryFile.Content content(Path file) throws IOException {
        MemoryFile.Content content = entries.get(file);
        if (content == null || isDirectory(file)) throw new NoSuchFileException(file.toString());
        return content;
    }
}
