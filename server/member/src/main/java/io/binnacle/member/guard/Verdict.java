package io.binnacle.member.guard;

import io.binnacle.member.apply.Member;
import io.binnacle.member.consensus.Admission;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.consensus.Published;
import io.binnacle.member.consensus.Reopening;
import io.binnacle.member.start.Loss;
import io.binnacle.member.start.Losses;
import io.binnacle.member.start.Remedy;
import io.binnacle.member.start.StartError;
import io.binnacle.member.transport.Caller;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Words and stores the finding that a member has lost its memory. */
record Verdict(LocalMember member, GuardFile file) {

    /**
     * Stores the verdict, so that a restart changes nothing, and returns what ends the member.
     *
     * @param knownId the id under which the cluster knows it
     * @param witness the peer URLs of the member that has shown it, if those may be new
     */
    RuntimeException of(long knownId, List<String> witness, String evidence) {
        Admission admission = member.consensus().admission();
        List<String> urls = new ArrayList<>(witness);
        admission.peers().values().forEach(urls::addAll);
        boolean wasRestored = admission.isBlank() && !admission.isEmpty(); // an operator may want this data
        return store(knownId, evidence, wasRestored ? null : new Loss(member.clusterId(), knownId, urls, evidence));
    }

    /** For a member that took itself to be alone. It may rejoin only if it has acknowledged nothing. */
    RuntimeException ofLoner(Caller caller, String evidence) {
        Published now = member.published();
        boolean unused = member.consensus().admission().isEmpty()
                || (member.isReady()
                        && now.kv().revision() <= 1
                        && member.leases().all().isEmpty()
                        && now.auth().users().isEmpty()
                        && now.auth().roles().isEmpty());
        Loss loss = new Loss(caller.clusterId(), caller.to(), caller.peerUrls(), evidence);
        return store(caller.to(), evidence, unused ? loss : null);
    }

    private RuntimeException store(long knownId, String evidence, @Nullable Loss loss) {
        String text = "member " + Member.hex(knownId) + " has lost data that it may have acknowledged, and must not"
                + " use its id again: " + evidence + ". " + Remedy.replace(knownId, member.setup());
        file.amnesia(text, loss);
        boolean rejoins = loss != null && new Losses(member.setup()).rejoins() && !file.isStale();
        return rejoins ? new Reopening(evidence) : new Amnesia(message());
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
                + " the other data, delete " + file.path() + " and start again";
    }
}
