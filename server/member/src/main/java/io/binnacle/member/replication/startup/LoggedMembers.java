package io.binnacle.member.replication.startup;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.backend.Backend;
import io.binnacle.base.Bytes;
import io.binnacle.io.Disk;
import io.binnacle.member.replication.raftlog.ChangeCommits;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.wal.MembershipDocument;
import io.binnacle.wal.SnapFiles;
import io.binnacle.wal.WalReading;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The members as the log and its snapshot file name them. That is enough to find peers without a database, but not to
 * count a quorum: the log also holds changes that were refused or never committed.
 */
final class LoggedMembers {

    private LoggedMembers() {}

    static List<Member> of(Disk disk, DataDirectory directory) throws IOException {
        WalSnapshot at = WalReading.newestSnapshot(disk, directory.wal());
        Map<Long, Member> members = new TreeMap<>(Long::compareUnsigned);
        for (MembershipDocument.Member each : inSnapshot(new SnapFiles(disk, directory.snap()), at)) {
            members.put(
                    each.id(), new Member(each.id(), each.peerUrls(), each.learner(), each.name(), each.clientUrls()));
        }
        for (ConfChange change : ChangeCommits.changesIn(entries(disk, directory, at))) apply(change, members);
        return List.copyOf(members.values());
    }

    /** The same, with a database in place of the snapshot file. */
    static List<Member> of(Disk disk, DataDirectory directory, Backend backend) throws IOException {
        WalSnapshot at = WalReading.newestSnapshot(disk, directory.wal());
        return of(backend, entries(disk, directory, at), Long.MAX_VALUE);
    }

    private static List<Entry> entries(Disk disk, DataDirectory directory, WalSnapshot at) throws IOException {
        return WalReading.readOnly(disk, directory.wal(), at, WalReading::outline)
                .entries();
    }

    /**
     * The members in a database, with the changes that only the log holds so far. A removal counts only once it is
     * committed, since that may still take the removed member's vote.
     */
    static List<Member> of(Backend backend, List<Entry> log, long committed) throws IOException {
        Map<Long, Member> members = new TreeMap<>(Long::compareUnsigned);
        for (Member each : Membership.restore(backend).state().members()) members.put(each.id(), each);
        long applied = backend.consistentIndex();
        for (Entry entry : log) {
            ConfChange change = entry.index() > applied ? ChangeCommits.changeIn(entry) : null;
            if (change == null) continue;
            if (entry.index() <= committed || change.type() != ConfChangeType.REMOVE_NODE) apply(change, members);
        }
        return List.copyOf(members.values());
    }

    private static List<MembershipDocument.Member> inSnapshot(SnapFiles files, WalSnapshot at) throws IOException {
        try {
            Bytes document = files.read(SnapFiles.name(at.term(), at.index())).data();
            return document == null || document.isEmpty() ? List.of() : MembershipDocument.members(document);
        } catch (NoSuchFileException | SnapFiles.Damaged none) {
            return List.of(); // a young log has no snapshot, and names all members itself
        }
    }

    private static void apply(ConfChange change, Map<Long, Member> members) throws IOException {
        Bytes context = Objects.requireNonNullElse(change.context(), Bytes.EMPTY);
        switch (change.type()) {
            case REMOVE_NODE -> members.remove(change.nodeId());
            case UPDATE_NODE -> {
                List<String> urls = Member.fromJson(context).peerUrls();
                members.computeIfPresent(change.nodeId(), (id, known) -> known.withPeerUrls(urls));
            }
            case ADD_NODE, ADD_LEARNER_NODE -> {
                Member added = Member.fromJson(context);
                if (added.peerUrls().isEmpty()) {
                    members.computeIfPresent(change.nodeId(), (id, learner) -> learner.promoted());
                } else {
                    members.putIfAbsent(change.nodeId(), added);
                }
            }
        }
    }
}
