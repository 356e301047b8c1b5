package io.binnacle.member.replication.cluster;

import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.transport.RemoteCluster.Versions;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.SemVer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Queries all members for their versions in parallel. Thread-safe; the callback may run on any thread. */
final class VersionSurvey {

    private static final Logger LOG = LoggerFactory.getLogger(VersionSurvey.class);

    private final LocalMember member;
    private final OtherMembers others;
    /** The version last warned about for each member. Entries for removed members are kept, as there are few. */
    private final Map<Long, SemVer> warnedOf = new ConcurrentHashMap<>();

    VersionSurvey(LocalMember member, OtherMembers others) {
        this.member = member;
        this.others = others;
    }

    /** Passes the versions to the callback in ascending member id order, with null for a member that reported none. */
    void ask(Consumer<Map<Long, @Nullable SemVer>> then) {
        List<Member> members = member.membership().members();
        Map<Long, @Nullable SemVer> servers = Collections.synchronizedMap(new TreeMap<>(Long::compareUnsigned));
        Countdown gathering = new Countdown(members.size(), () -> then.accept(servers));
        for (Member each : members) {
            if (each.id() == member.id()) {
                servers.put(each.id(), SemVer.SERVER);
                gathering.arrived();
            } else {
                others.versions(each, member.setup().timing().requestTimeoutNanos(), reply -> {
                    servers.put(each.id(), versionOf(each, reply));
                    gathering.arrived();
                });
            }
        }
    }

    private @Nullable SemVer versionOf(Member of, Reply<Versions> reply) {
        return switch (reply) {
            case Reply.Got(Versions(String server, String unused)) -> parsed(of, server);
            case Reply.Refused(var why) -> failed(of, why.toString());
            case Reply.Unreachable(String why) -> failed(of, why);
        };
    }

    private @Nullable SemVer parsed(Member of, String server) {
        SemVer version = SemVer.parse(server);
        if (version == null) {
            LOG.atWarn()
                    .addKeyValue("remote-member-id", Member.hex(of.id()))
                    .addKeyValue("remote-member-version", server)
                    .log("failed to parse server version of remote member");
        } else if (SemVer.SERVER.isBelow(version)) {
            LOG.atWarn()
                    .addKeyValue("local-member-version", SemVer.SERVER.toString())
                    .addKeyValue("remote-member-id", Member.hex(of.id()))
                    .addKeyValue("remote-member-version", server)
                    .log("leader found higher-versioned member");
        } else {
            warnOfPatch(of, version);
        }
        return version;
    }

    private void warnOfPatch(Member of, SemVer version) {
        SemVer needed = VersionRules.patchNeeded(version);
        if (version.equals(warnedOf.put(of.id(), version)) || needed == null) return;
        LOG.atWarn()
                .addKeyValue("remote-member-id", Member.hex(of.id()))
                .addKeyValue("remote-member-version", version.toString())
                .addKeyValue("needed-version", needed.toString())
                .log("a member on an old patch release applies writes that others reject; upgrade it to "
                        + "the required version first");
    }

    private static @Nullable SemVer failed(Member of, String why) {
        LOG.atWarn()
                .addKeyValue("remote-member-id", Member.hex(of.id()))
                .addKeyValue("error", why)
                .log("failed to get version");
        return null;
    }

    /** The lowest version; null if any is unknown. */
    static @Nullable SemVer lowest(Map<Long, @Nullable SemVer> servers) {
        SemVer lowest = null;
        for (SemVer server : servers.values()) {
            if (server == null) return null;
            if (lowest == null || server.isBelow(lowest)) lowest = server;
        }
        return lowest;
    }
}
