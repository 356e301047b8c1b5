package io.binnacle.console.source;

import io.binnacle.api.authpb.Permission;
import io.binnacle.api.authpb.Role;
import io.binnacle.api.authpb.User;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.kubernetes.PrefixSurvey;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.Database;
import io.binnacle.restore.DatabaseFacts;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.store.Scratch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A database file, which is only read. */
final class FileStore implements Store {
    /** Knows the TTL that a lease was granted with. */
    interface Ttls {
        OptionalLong of(long lease) throws IOException;
    }

    private final Database database;
    private final DatabaseFacts facts;
    private final Ttls ttls;
    private final Scratch directory;
    private boolean surveyed;

    /** Takes ownership of the database and of a directory, in which keys are sorted without their values. */
    FileStore(Database database, Ttls ttls, Scratch directory) throws IOException {
        this.database = database;
        this.ttls = ttls;
        this.directory = directory;
        try {
            facts = database.facts();
        } catch (IOException malformed) {
            database.close();
            throw malformed;
        }
    }

    /** Keeps the last few stores open that were used. */
    static Jobs<FileStore> cache(int countMax, Log log) {
        return new Jobs<>(countMax, store -> {
            try {
                store.close();
            } catch (IOException failure) {
                log.warn("cannot remove a temporary database: " + Log.describe(failure));
            }
        });
    }

    DatabaseFacts facts() {
        return facts;
    }

    @Override
    public FileSize size() {
        return new FileSize(facts.sizeBytes(), facts.sizeBytes());
    }

    @Override
    public long oldest() {
        return Math.max(1, facts.compactRevision());
    }

    @Override
    public long newest() {
        return facts.revision();
    }

    @Override
    public @Nullable KeyValue get(Bytes key, long revision, long modRevision) throws IOException {
        long written = modRevision == 0 ? database.lastChange(revision, key::equals) : modRevision;
        if (written == 0) return null;
        List<KeyValue> found = new ArrayList<>();
        database.changes(written, (delete, pair) -> {
            if (!pair.key().equals(key)) return;
            found.clear();
            if (!delete) found.add(KeyValue.decode(pair.encoded())); // a copy that outlives the visit
        });
        return found.isEmpty() ? null : found.getFirst();
    }

    @Override
    public OrderedPairs pairs(long revision, KeyRange range, Predicate<Bytes> keys) throws IOException {
        return database.pairs(revision, key -> range.contains(key) && keys.test(key), directory.path());
    }

    /** Shows all records, once. */
    @Override
    public synchronized void survey(PrefixSurvey survey, long revision) throws IOException {
        if (surveyed) return;
        database.changes(1, newest(), (_, pair) -> survey.see(pair.key(), pair.value()));
        survey.settle(true);
        surveyed = true;
    }

    /** Feeds a mirror with all records, oldest first. */
    void mirror(IndexMirror mirror, ChangeClassifier changes) throws IOException {
        survey(changes.decoder().survey(), newest());
        mirror.restart(newest(), oldest());
        database.changes(1, newest(), (delete, pair) -> {
            if (pair.key().isEmpty()) return; // the record that bumps a revision
            mirror.progress().set(Math.max(0, pair.modRevision() - oldest()), newest() - oldest());
            boolean first = pair.version() == 1 || pair.modRevision() <= oldest();
            mirror.add(
                    changes.ofPast(delete, pair).edit(first ? Stat.absent(pair.key()) : mirror.stat(pair.key())), true);
        });
        mirror.reached(newest());
        mirror.complete();
    }

    @Override
    public List<Long> leaseIds() throws IOException {
        List<Long> ids = new ArrayList<>();
        database.leases((id, _) -> ids.add(id));
        return ids;
    }

    @Override
    public @Nullable Lease lease(long id) throws IOException {
        OptionalLong ttl = ttls.of(id);
        return ttl.isPresent() ? new Lease(ttl.orElseThrow(), null) : null;
    }

    @Override
    public Set<Long> memberIds() throws IOException {
        return database.memberIds();
    }

    @Override
    public Access access() throws IOException {
        Map<String, List<String>> users = new TreeMap<>();
        for (User user : database.users(Access.NAMES_MAX))
            users.put(user.getName().toStringUtf8(), user.getRolesList());
        Map<String, List<Permission>> roles = new TreeMap<>();
        for (Role role : database.roles(Access.NAMES_MAX)) {
            roles.put(role.getName().toStringUtf8(), role.getKeyPermissionList());
        }
        return new Access(database.authEnabled(), users, roles);
    }

    @Override
    public void close() throws IOException {
        try (directory) {
            database.close();
        }
    }
}
