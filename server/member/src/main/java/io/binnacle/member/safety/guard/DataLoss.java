package io.binnacle.member.safety.guard;

import io.binnacle.io.DataPart;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.consensus.MessageFilter;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.Loss;
import io.binnacle.member.replication.startup.Losses;
import io.binnacle.member.replication.startup.RejoinFile;
import io.binnacle.member.replication.startup.Remedy;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.replication.transport.DiallingPeer;
import io.binnacle.member.state.health.Reopening;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Records in the {@link GuardFile} that a member has lost acknowledged data, and builds the error that ends it. */
record DataLoss(LocalMember member, GuardFile file) {

    /**
     * Stores the verdict, so that a restart changes nothing, and returns what ends the member.
     *
     * @param knownId the id under which the cluster knows it
     * @param witness the peer URLs of the member that has shown it, if those may be new
     * @param report what that member has said
     */
    RuntimeException of(long knownId, List<String> witness, PeerReport report, String evidence) {
        MessageFilter filter = member.raft().filter();
        List<String> urls = new ArrayList<>(witness);
        filter.peers().values().forEach(urls::addAll);
        return store(new Loss(member.clusterId(), knownId, urls, evidence), report);
    }

    /** For a member that took itself to be alone. */
    RuntimeException ofSoleVoter(DiallingPeer caller, String evidence) {
        return store(new Loss(caller.clusterId(), caller.to(), caller.peerUrls(), evidence), PeerReport.NONE);
    }

    /** For a pod whose cluster has gone on without it, at the operator's word. */
    RuntimeException superseded(String evidence) {
        return end(evidence, new Loss(member.clusterId(), member.id(), List.of(), evidence));
    }

    /** For a member that may hold writes which its cluster has lost. Only a person may set those aside. */
    RuntimeException diverged(String verdict) {
        return end(verdict, null);
    }

    /**
     * Whether the member may hold data that its cluster lacks: a snapshot that an operator has restored, or writes that
     * it has acknowledged alone. Only a person may set those aside.
     */
    private boolean mayHoldOwnData(PeerReport witness) {
        MessageFilter filter = member.raft().filter();
        if (witness.progress().missesRestore(member.id(), file.restore())) return true;
        if (filter.isEmpty() || !filter.isSoleVoter()) return false;
        Published now = member.published();
        return !member.health().isReady()
                || now.kv().revision() > 1
                || !member.published().leases().all().isEmpty()
                || !now.auth().users().isEmpty()
                || !now.auth().roles().isEmpty();
    }

    private RuntimeException store(Loss found, PeerReport witness) {
        String text = "member " + found.owner().hex()
                + " has lost data that it may have acknowledged, and must not use its id again: " + found.evidence()
                + ". ";
        boolean keeps = mayHoldOwnData(witness);
        if (keeps) text += "Its data may still be the right one, so compare it with the cluster's first. ";
        return end(text + Remedy.replace(found.owner(), member.setup(), true), keeps ? null : found);
    }

    private RuntimeException end(String verdict, @Nullable Loss loss) {
        member.health().lost();
        file.amnesia(verdict, loss);
        if (loss == null || !new Losses(member.setup()).rejoins() || file.isUnsaved()) return new Amnesia(message());
        try {
            // A start on an empty log follows the note before any guard runs, and an older loss there names no such id.
            if (member.raft().filter().isEmpty())
                new RejoinFile(file.disk(), member.setup()).write(new RejoinFile.Note(loss, OptionalLong.empty()));
        } catch (StartError | IOException unwritten) {
            return new Amnesia(message() + ". It cannot rejoin by itself: " + unwritten.getMessage());
        }
        return new Reopening(loss.evidence());
    }

    /** Refuses the start if an earlier run has stored a verdict. */
    void check() throws StartError {
        Loss loss = file.loss();
        if (loss != null) new Losses(member.setup()).raise(loss);
        if (!file.amnesia().isEmpty()) throw new StartError(message());
    }

    /** The stored verdict, with the way around it. */
    private String message() {
        return file.amnesia() + ". If this data is meant to replace the cluster's, stop every member that still has"
                + " the other data, and before the next start run: "
                + DataPart.GUARD.command(member.setup().storage().dataDir());
    }
}
