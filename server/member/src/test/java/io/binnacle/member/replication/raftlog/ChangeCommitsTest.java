package io.binnacle.member.replication.raftlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.HardState;
import io.binnacle.raft.EntryType;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.wal.WalContents;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeCommitsTest {

    /** In the log, "c" is a leader's change, "f" one that founds or forces a cluster, and "-" any other entry. */
    @ParameterizedTest
    @CsvSource({
        "fff--,     4, 4",
        "fff-c-,    4, 4",
        "fff-c-c-,  4, 5",
        "fff-ccc,   4, 6",
        "fff-c-c-,  8, 8",
        "fff-c-c,   0, 5",
        "ff,        0, 0",
        "fff-ff,    4, 4",
        "fff-ff-c,  4, 6"
    })
    void aLeadersChangeProvesThatTheOneBeforeIsCommitted(String log, long saved, long proven) {
        List<Entry> entries = new ArrayList<>();
        for (int index = 1; index <= log.length(); index++) {
            char kind = log.charAt(index - 1);
            var change = new ConfChange(kind == 'c' ? index : 0, kind == 'c', ConfChangeType.ADD_NODE, index, null);
            entries.add(
                    kind == '-'
                            ? new Entry(EntryType.NORMAL.number(), false, 1, index, null)
                            : new Entry(EntryType.CONF_CHANGE.number(), true, 1, index, change.encode()));
        }
        HardState state = saved == 0 ? null : new HardState(1, 0, saved);

        assertThat(ChangeCommits.commitOf(new WalContents(null, state, entries, entries.size())))
                .isEqualTo(proven);
    }
}
