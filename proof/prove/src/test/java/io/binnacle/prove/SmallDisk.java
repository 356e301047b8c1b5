package io.binnacle.prove;

import io.binnacle.base.Skip;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file system in memory that a test can fill. */
public record SmallDisk(Path root) implements AutoCloseable {
    /** Mounts it on a new directory, with a size such as {@code 64k}. Without the right to, the test is skipped. */
    public static SmallDisk mount(Path root, String size) throws IOException {
        String target = Files.createDirectory(root).toString();
        ToolRun mounted = ToolRun.of("mount", "-t", "tmpfs", "-o", "size=" + size, "tmpfs", target);
        if (mounted.exit() != 0) throw Skip.absent("the right to mount a small disk");
        return new SmallDisk(root);
    }

    public void enlarge() {
        ToolRun.of("mount", "-o", "remount,size=1g", root.toString()).output();
    }

    @Override
    public void close() {
        ToolRun.of("umount", root.toString()).output();
    }
}
