package io.binnacle.member.safety.guard;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.Loss;
import io.binnacle.member.state.commands.Member;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code member/guard.json}: the members' applied indexes, and any data loss or damage found on this one. The file
 * records its own time of creation, which no longer matches in a copy. etcd does not read it. Thread-safe.
 */
public final class GuardFile {

    private static final Logger LOG = LoggerFactory.getLogger(GuardFile.class);
    private static final int BYTES_MAX = 1 << 20;

    private final Disk disk;
    private final Path path;
    private final String owner;

    private volatile AppliedIndexes progress = AppliedIndexes.NONE;
    private volatile boolean foundedAlone;
    private volatile boolean agreed;
    private volatile long restore;
    private volatile long restoredRevision;
    private volatile boolean stale;
    private volatile String amnesia = "";
    private volatile @Nullable Loss loss;
    private volatile String damage = "";
    /** What the file holds, less its time of creation; empty if that is not known. */
    private volatile String stored;

    private boolean closed; // guarded by this

    /**
     * Reads the member's file, if there is one. {@code --force-new-cluster} is the operator's word that this data
     * counts, so it discards the contents.
     */
    public GuardFile(Disk disk, LocalMember member) throws IOException {
        this.disk = disk;
        this.path = member.setup().storage().dataDir().resolve(DataLayout.GUARD);
        this.owner = Member.hex(member.clusterId()) + "/" + Member.hex(member.id());
        this.stored = fields();
        if (!disk.exists(path)) return;
        stored = "";
        if (!member.setup().cluster().forceNewCluster()) load(member);
    }

    private void load(LocalMember member) throws IOException {
        Bytes content = disk.read(path, BYTES_MAX);
        long created = disk.createdNanos(path);
        try {
            Json json = Json.parse(content);
            if (!json.get("owner").text().equals(owner)) return;
            amnesia = json.get("amnesia").text();
            loss = json.get("loss").fields().isEmpty() ? null : Loss.of(json.get("loss"));
            damage = json.get("damage").text();
            agreed = json.get("agreed").isTrue();
            foundedAlone = json.get("foundedAlone").isTrue();
            restore = json.wholeOrZero("restore");
            restoredRevision = json.wholeOrZero("restoredRevision");
            AppliedIndexes known = AppliedIndexes.of(json);
            Long recorded = json.get("created").whole();
            stale = json.get("copy").isTrue()
                    || (recorded != null && recorded != created)
                    || known.of(member.id()) > member.raft().filter().lastIndex();
            if (stale) return; // drop the indexes: the peers may have gone back to still older copies
            progress = known;
            stored = fields();
        } catch (IOException malformed) {
            LOG.atWarn()
                    .addKeyValue("path", path.toString())
                    .addKeyValue("error", malformed.getMessage())
                    .log("failed to parse the guard file; treating the directory as a copy");
            stale = true;
        }
    }

    /** Why a hash check refused this member; empty if none has. */
    public String damage() {
        return damage;
    }

    /** Stores the verdict of a hash check, or lifts it if the reason is empty. */
    public void damage(String reason) {
        damage = reason;
        save();
    }

    /**
     * Whether this member's keys have ever matched those of all its peers. If not, a majority against it proves little,
     * since the peers may all descend from one bad copy.
     */
    public boolean hasAgreed() {
        return agreed;
    }

    /** Records such a match. {@link AmnesiaGuard} saves it within seconds. */
    public void agreed() {
        agreed = true;
    }

    /** Why this member must not use its id again; empty if it may. */
    String amnesia() {
        return amnesia;
    }

    /** The recorded data loss, if the member may rejoin by itself; otherwise null. */
    @Nullable
    Loss loss() {
        return loss;
    }

    void amnesia(String reason, @Nullable Loss found) {
        Check.that(found == null || !reason.isEmpty(), "a loss is stored without a verdict");
        amnesia = reason;
        loss = found;
        save();
    }

    Disk disk() {
        return disk;
    }

    AppliedIndexes progress() {
        return progress;
    }

    void progress(AppliedIndexes now) {
        progress = now;
    }

    /** Whether the member began a cluster of one in an empty directory, and has had no peer since. */
    boolean foundedAlone() {
        return foundedAlone;
    }

    void foundedAlone(boolean now) {
        foundedAlone = now;
    }

    /** Whether the data came from a restored snapshot. */
    boolean isRestored() {
        return restore != 0;
    }

    /**
     * Tells this restore from others: when the member first started on a restored snapshot, in milliseconds. It is 0 if
     * the data did not come from one. Such times are only compared for equality.
     */
    public long restore() {
        return restore;
    }

    /** The revision of that snapshot, which all members that were restored from it share. */
    long restoredRevision() {
        return restoredRevision;
    }

    /**
     * Stores the restore. It also clears any recorded data loss, which earlier releases wrongly stored when a restored
     * member met its old peers.
     */
    void restored(long wallMillis, long revision) {
        restoredRevision = revision;
        restore = Math.max(1, wallMillis);
        amnesia("", null);
    }

    /** Whether the directory is a copy or was rolled back, and has not yet caught up with a cluster. */
    boolean isStale() {
        return stale;
    }

    void stale(boolean now) {
        stale = now;
    }

    /** Whether the file on disk lacks some of this. */
    public boolean isUnsaved() {
        return !stored.equals(fields());
    }

    /** Writes and syncs the file if it has changed. A failure is logged: the member is no worse off than without it. */
    synchronized void save() {
        String fields = fields();
        if (closed || fields.equals(stored)) return;
        Path draft = path.resolveSibling("guard.json.tmp");
        try {
            if (disk.exists(draft)) disk.delete(draft);
            try (DiskFile file = disk.open(draft, Disk.Open.CREATE_NEW)) {
                long created = disk.createdNanos(draft);
                write(file, new JsonObject().put("created", created).fieldsOf(fields) + "\n");
                boolean keepsCreation = disk.createdNanos(draft) == created;
                if (!keepsCreation) write(file, fields + "\n");
            }
            disk.rename(draft, path);
            disk.syncDirectory(Check.present(path.getParent()));
            stored = fields;
        } catch (IOException failed) {
            LOG.atWarn()
                    .addKeyValue("path", path.toString())
                    .addKeyValue("error", failed.getMessage())
                    .log("failed to write the guard file");
        }
    }

    private static void write(DiskFile file, String json) throws IOException {
        file.truncate(0);
        file.write(0, Bytes.utf8(json).asByteBuffer());
        file.sync();
    }

    private String fields() {
        JsonObject json = progress.addTo(new JsonObject().put("owner", owner));
        if (isRestored()) json.put("restore", restore).put("restoredRevision", restoredRevision);
        if (stale) json.put("copy", true);
        if (agreed) json.put("agreed", true);
        if (foundedAlone) json.put("foundedAlone", true);
        if (!amnesia.isEmpty()) json.put("amnesia", amnesia);
        Loss found = loss;
        if (found != null) json.put("loss", found.toJson());
        if (!damage.isEmpty()) json.put("damage", damage);
        return json.toString();
    }

    /** Waits for a write in progress, and allows no other. */
    synchronized void close() {
        closed = true;
    }
}
