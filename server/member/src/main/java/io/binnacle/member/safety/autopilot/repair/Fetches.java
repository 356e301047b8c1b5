package io.binnacle.member.safety.autopilot.repair;

import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.Remedy;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.safety.autopilot.repair.RepairRules.Fetch;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.health.DatabaseMark;
import io.binnacle.member.state.health.Reopening;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks one peer after another for a database, and keeps the log entries that must follow it. Core thread only. */
final class Fetches {

    private static final Logger LOG = LoggerFactory.getLogger(Fetches.class);

    /** Nothing trims a stand-in's log. With this many entries it takes no more until it has a database for them. */
    private static final long STAND_IN_ENTRIES_MAX = 100_000;

    private final LocalMember member;
    private final MemberWorld world;
    private final PeerCalls calls;
    private final long backoffNanosMax;

    private @Nullable DatabaseFetch running;
    /** The index of the confirmed database; 0 while there is none. */
    private long confirmed;

    private int attempts;
    private long backoffNanos;
    private long notBeforeNanos;

    Fetches(LocalMember member, MemberWorld world, PeerCalls calls, long backoffNanosMax) {
        this.member = member;
        this.world = world;
        this.calls = calls;
        this.backoffNanosMax = backoffNanosMax;
        this.backoffNanos = member.setup().timing().electionNanos();
        this.notBeforeNanos = member.clock().nanoTime();
        if (member.health().standsIn()) {
            member.raft().filter().limitLog(member.published().appliedIndex() + STAND_IN_ENTRIES_MAX);
        }
    }

    Fetch state() {
        // A database that is ahead of the log on disk could not be opened.
        if (confirmed > 0) return member.applying().durableIndex() >= confirmed ? Fetch.READY : Fetch.RUNNING;
        if (running != null) return Fetch.RUNNING;
        boolean due = member.clock().nanoTime() - notBeforeNanos >= 0;
        return due && !donors().isEmpty() ? Fetch.POSSIBLE : Fetch.BARRED;
    }

    private List<Member> donors() {
        return member.membership().otherVoters(member.id());
    }

    /** The outcome arrives through the inbox of this duty. */
    void begin(Duty duty) {
        List<Member> donors = donors();
        member.applying().holdSnapshots(true);
        DatabaseFetch fetch = new DatabaseFetch(
                member, world, calls, donors.get(attempts++ % donors.size()), duty.onCore(this::ended));
        running = fetch;
        fetch.begin();
    }

    /** Has the member opened again, which puts the confirmed database in place. */
    void reopen() {
        reopen(
                DatabaseMark.fetched(world.disk(), member.setup()),
                Long.toString(confirmed),
                "it has a database that the majority confirms");
    }

    private static void reopen(DatabaseMark mark, String text, String why) {
        try {
            mark.set(text);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        throw new Reopening(why);
    }

    private void ended(DatabaseFetch.Outcome outcome) {
        running = null;
        switch (outcome) {
            case DatabaseFetch.Confirmed(long index) -> {
                confirmed = index;
                member.raft().filter().limitLog(Long.MAX_VALUE);
            }
            case DatabaseFetch.Failed(String why) -> failed(why);
            case DatabaseFetch.Crowded(String why) -> // a stand-in has no index
                reopen(DatabaseMark.unreadable(world.disk(), member.setup()), why, why);
        }
    }

    /** Moves on to the next donor. Once all have failed, it backs off for twice as long as before. */
    private void failed(String why) {
        member.applying().holdSnapshots(false);
        notBeforeNanos = member.clock().nanoTime();
        if (member.health().standsIn() && backoffNanos == backoffNanosMax && attempts >= donors().size()) {
            // A fault of shared storage can condemn the files of a majority, and then nobody can confirm a donor.
            throw new Reopening("no peer gives it a database, so it tries its own file again; " + why);
        }
        var line = LOG.atError().addKeyValue("error", why);
        if (attempts >= donors().size()) {
            attempts = 0;
            notBeforeNanos += backoffNanos;
            backoffNanos = Math.min(2 * backoffNanos, backoffNanosMax);
            line = line.addKeyValue("remedy", "It tries again. " + Remedy.replace(member.id(), member.setup()));
        }
        line.log("failed to fetch a database in place of the damaged one");
    }

    void close() {
        if (running != null) running.abandon();
    }
}
