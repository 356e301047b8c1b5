package io.binnacle.io.windows;

import static io.binnacle.io.windows.WindowsPath.real;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Real files under the rules that Java meets on Windows. There are no modes, owners or file keys. A directory cannot be
 * opened. An open file can be renamed and deleted but not replaced, and its directory cannot be renamed. Names and
 * locks are still this machine's. {@code -Djava.nio.file.spi.DefaultFileSystemProvider} makes it a JVM's default.
 */
public final class WindowsFiles extends FileSystemProvider {

    private record Attributes(
            FileTime lastModifiedTime,
            FileTime lastAccessTime,
            FileTime creationTime,
            boolean isRegularFile,
            boolean isDirectory,
            boolean isSymbolicLink,
            boolean isOther,
            long size,
            @Nullable Object fileKey)
            implements BasicFileAttributes {}

    private final FileSystemProvider files;
    private final WindowsSystem system;
    /** The real key of each channel's file. Guarded by this. */
    private final Map<FileChannel, Object> opened = new HashMap<>();

    public WindowsFiles(FileSystemProvider files) {
        this.files = files;
        this.system = new WindowsSystem(this, files.getFileSystem(URI.create("file:///")));
    }

    /** The same place, under these rules. */
    public Path wrap(Path path) {
        return new WindowsPath(system, real(path));
    }

    @Override
    public synchronized FileChannel newFileChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... modes) throws IOException {
        checkNoModes(modes);
        if (Files.isDirectory(real(path))) throw new AccessDeniedException(path.toString());
        FileChannel channel = files.newFileChannel(real(path), options);
        opened.keySet().removeIf(old -> !old.isOpen());
        opened.put(channel, key(real(path)));
        return channel;
    }

    @Override
    public synchronized void move(Path from, Path to, CopyOption... options) throws IOException {
        List<Path> affected = new ArrayList<>();
        if (Files.exists(real(to))) affected.add(real(to));
        if (Files.isDirectory(real(from))) {
            try (Stream<Path> inside = Files.walk(real(from))) {
                inside.forEach(affected::add);
            }
        }
        opened.keySet().removeIf(old -> !old.isOpen());
        for (Path path : affected) {
            if (opened.containsValue(key(path))) throw new AccessDeniedException(from.toString(), to.toString(), null);
        }
        files.move(real(from), real(to), options);
    }

    private static Object key(Path real) throws IOException {
        return Files.readAttributes(real, BasicFileAttributes.class).fileKey();
    }

    private static void checkNoModes(FileAttribute<?>... modes) {
        if (modes.length > 0) throw new UnsupportedOperationException(modes[0].name() + " is not supported");
    }

    private static String basic(String attributes) {
        if (attributes.matches("(posix|unix):.*")) throw new UnsupportedOperationException(attributes);
        return attributes;
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        if (type != BasicFileAttributes.class) throw new UnsupportedOperationException(type.getName());
        A read = files.readAttributes(real(path), type, options);
        return type.cast(new Attributes(
                read.lastModifiedTime(),
                read.lastAccessTime(),
                read.creationTime(),
                read.isRegularFile(),
                read.isDirectory(),
                read.isSymbolicLink(),
                read.isOther(),
                read.size(),
                null));
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path directory, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> listed =
                files.newDirectoryStream(real(directory), each -> filter.accept(wrap(each)))) {
            for (Path entry : listed) entries.add(wrap(entry));
        }
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return entries.iterator();
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        return type == BasicFileAttributeView.class ? files.getFileAttributeView(real(path), type, options) : null;
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options) throws IOException {
        return files.readAttributes(real(path), basic(attributes), options);
    }

    @Override
    public void setAttribute(Path path, String attribute, Object value, LinkOption... options) throws IOException {
        files.setAttribute(real(path), basic(attribute), value, options);
    }

    @Override
    public void createDirectory(Path directory, FileAttribute<?>... modes) throws IOException {
        checkNoModes(modes);
        files.createDirectory(real(directory));
    }

    @Override
    public SeekableByteChannel newByteChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... modes)
            throws IOException {
        return newFileChannel(path, options, modes);
    }

    @Override
    public String getScheme() {
        return "file";
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> settings) throws IOException {
        return files.newFileSystem(uri, settings);
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        return system;
    }

    @Override
    public Path getPath(URI uri) {
        return wrap(files.getPath(uri));
    }

    @Override
    public synchronized void delete(Path path) throws IOException {
        files.delete(real(path));
    }

    @Override
    public void copy(Path from, Path to, CopyOption... options) throws IOException {
        files.copy(real(from), real(to), options);
    }

    @Override
    public boolean isSameFile(Path one, Path other) throws IOException {
        return files.isSameFile(real(one), real(other));
    }

    @Override
    public boolean isHidden(Path path) {
        return false;
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        return files.getFileStore(real(path));
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        files.checkAccess(real(path), modes);
    }
}
