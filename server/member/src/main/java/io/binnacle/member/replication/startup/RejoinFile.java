package io.binnacle.member.replication.startup;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.io.DataLayout;
import io.binnacle.io.DataPart;
import io.binnacle.io.Disk;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.config.MemberSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * {@code rejoin.json}, which lies beside {@code member} from the first step of a rejoin until the new member serves.
 * It never makes a sound directory count as lost. etcd does not read it. One thread at a time uses it.
 */
public final class RejoinFile {

    private static final int BYTES_MAX = 1 << 20;

    /**
     * What the file says.
     *
     * @param replaces the id whose removal this member may have asked for
     */
    public record Note(Loss loss, OptionalLong replaces) {}

    private final Disk disk;
    private final DataDirectory directory;
    private final Path root;
    private final Path path;

    /** The file of this member, which need not exist. */
    public RejoinFile(Disk disk, MemberSetup setup) {
        this.disk = disk;
        this.root = setup.storage().dataDir();
        this.directory = new DataDirectory(disk, root, setup.log().walDir());
        this.path = root.resolve(DataLayout.REJOIN);
    }

    /** Whether a rejoin is under way. */
    public boolean exists() throws IOException {
        return disk.exists(path);
    }

    /** Null if no rejoin is under way. */
    public @Nullable Note read() throws IOException {
        if (!exists()) return null;
        Bytes content = disk.read(path, BYTES_MAX);
        try {
            Json json = Json.parse(content);
            return new Note(
                    Loss.of(json.get("loss")),
                    Member.ofOptionalHex(json.get("replaces").text()));
        } catch (IOException malformed) {
            throw new IOException(
                    "cannot parse " + path + " (" + malformed.getMessage() + "). Before the next start, run: "
                            + DataPart.REJOIN.command(root),
                    malformed);
        }
    }

    /** Replaces the file durably. */
    public void write(Note note) throws StartError, IOException {
        directory.prepareRoot();
        JsonObject json = new JsonObject()
                .put("loss", note.loss().toJson())
                .put("replaces", Member.hex(note.replaces().orElse(0)));
        Path draft = root.resolve("rejoin.json.tmp");
        disk.write(draft, Bytes.utf8(json + "\n"));
        disk.rename(draft, path);
        disk.syncDirectory(root);
    }

    /** Deletes the file durably, if it exists. */
    public void delete() throws IOException {
        if (!exists()) return;
        disk.delete(path);
        disk.syncDirectory(root);
    }
}
