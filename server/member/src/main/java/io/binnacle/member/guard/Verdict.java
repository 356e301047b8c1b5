package io.binnacle.member.guard;

import io.binnacle.member.apply.Member;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.start.Remedy;

/** Words and stores the finding that a member has lost its memory. */
record Verdict(LocalMember member, GuardFile file) {

    /** Stores the verdict, so that a restart changes nothing, and returns what ends the member. */
    Amnesia of(String evidence) {
        return of(member.id(), evidence);
    }

    /** For a member that the cluster knows under another id. */
    Amnesia of(long knownId, String evidence) {
        String text = "member " + Member.hex(knownId) + " has lost data that it may have acknowledged, and must not"
                + " use its id again: " + evidence + ". " + Remedy.replace(knownId, member.setup());
        file.amnesia(text);
        return new Amnesia(message());
    }

    /** The stored verdict, with the way around it. */
    String message() {
        return file.amnesia() + ". If this data is meant to replace the cluster's, stop every member that still has"
                + " the other data, delete " + file.path() + " and start again";
    }
}
