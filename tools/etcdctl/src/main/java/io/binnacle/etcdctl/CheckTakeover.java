package io.binnacle.etcdctl;

import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.AuthRoleGetRequest;
import io.binnacle.api.etcdserverpb.AuthRoleListRequest;
import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.base.PatchReleases;
import io.binnacle.base.Release;
import io.binnacle.base.StandbyNames;
import io.binnacle.client.diagnosis.HashCheck;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.client.status.HashComparison;
import io.binnacle.client.status.Surveyor;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * {@code check takeover}: checks whether a running cluster's members can be replaced with Binnacle one by one, and
 * lists any obstacles.
 */
public final class CheckTakeover {

    /** etcd sorts a role's permissions by start key, and its sort is stable only up to this many. */
    private static final int STABLE_PERMISSIONS_MAX = 12;

    private static final Pattern VERSION = Pattern.compile("3\\.(\\d{1,9})\\.(\\d{1,9})(?:[.+-].*)?");

    /** A member and either its status, with the URL that gave it, or the reason the status is unavailable. */
    record Asked(Member member, @Nullable StatusResponse status, String failure, String url) {
        String name() {
            return member.getName().isEmpty() ? "member " + Long.toHexString(member.getID()) : member.getName();
        }
    }

    private CheckTakeover() {}

    /** Runs the check, for a command that has {@link ConnectionFlags}. */
    public static void run(Invocation call) throws CommandFailure, InterruptedException {
        long nanos = call.flags().nanos("command-timeout");
        List<Asked> members = new ArrayList<>();
        List<AlarmMember> alarms;
        List<String> roles;
        Surveyor surveyor;
        try (Session session = Session.open(call)) {
            MemberListRequest list =
                    MemberListRequest.newBuilder().setLinearizable(true).build();
            List<Member> all =
                    session.client().unary(Rpc.memberList(), list, nanos).getMembersList();
            alarms = session.client()
                    .unary(Rpc.alarm(), AlarmCommands.GET, nanos)
                    .getAlarmsList();
            for (Member member : all) members.add(ask(session, member, nanos));
            roles = roleObstacles(call, session.client(), nanos);
            surveyor = new Surveyor(session.config(), ConnectionFlags::transport, call.console(), nanos);
        } catch (RpcFailure failed) {
            throw failed.exit(Exits.ERROR);
        }
        List<String> obstacles = obstacles(members, alarms);
        obstacles.addAll(roles);
        HashCheck hashes = hashes(surveyor, members);
        if (hashes.differs()) obstacles.add(hashes.text() + ": see binnacle doctor");
        obstacles.forEach(obstacle -> call.out().line("blocker: " + obstacle));
        if (obstacles.isEmpty()) call.out().line("this cluster can be taken over member by member");
        programs(surveyor, members).forEach(call.out()::line);
        if (!hashes.differs() && members.size() > 1) call.out().line(hashes.text());
        if (!obstacles.isEmpty()) throw CommandFailure.silent(Exits.ERROR);
        if (members.size() < 3) {
            call.out()
                    .line("it will be unavailable while a member is replaced; staying available takes at least "
                            + "three members");
        }
    }

    private static HashCheck hashes(Surveyor surveyor, List<Asked> members) throws CommandFailure {
        List<Asked> voters =
                members.stream().filter(each -> !each.member().getIsLearner()).toList();
        List<HashComparison.Voter> answering = voters.stream()
                .filter(each -> each.status() != null)
                .map(each -> new HashComparison.Voter(each.name(), each.url()))
                .toList();
        return HashComparison.of(surveyor, answering, voters.size());
    }

    /** A line for each program that members run. Binnacle's status is that of etcd, so only its metrics tell. */
    private static List<String> programs(Surveyor surveyor, List<Asked> members)
            throws CommandFailure, InterruptedException {
        Map<String, List<String>> names = new TreeMap<>();
        for (Asked each : members) {
            if (each.status() == null) continue;
            String version = each.status().getVersion();
            String program = switch (surveyor.server(each.url())) {
                case BINNACLE -> "already Binnacle";
                case ETCD -> "still etcd " + version;
                case UNKNOWN -> "etcd " + version + " or Binnacle, since /metrics does not answer";
            };
            names.computeIfAbsent(program, _ -> new ArrayList<>()).add(each.name());
        }
        return names.entrySet().stream()
                .map(each -> each.getKey() + ": " + String.join(", ", each.getValue()))
                .toList();
    }

    private static List<String> roleObstacles(Invocation call, Client client, long nanos) {
        List<String> found = new ArrayList<>();
        try {
            for (String role : client.unary(Rpc.roleList(), AuthRoleListRequest.getDefaultInstance(), nanos)
                    .getRolesList()) {
                AuthRoleGetRequest get =
                        AuthRoleGetRequest.newBuilder().setRole(role).build();
                if (!mayDiverge(client.unary(Rpc.roleGet(), get, nanos).getPermList())) continue;
                found.add("role " + role + " has " + STABLE_PERMISSIONS_MAX
                        + " or more permissions, some with the same start key, so members could disagree after"
                        + " a grant: split it");
            }
        } catch (RpcFailure unreadable) { // no root login, or a name that is not UTF-8; neither prevents a takeover
            call.out().line("roles were not checked: " + unreadable.text());
        }
        return found;
    }

    /** Whether the next grant could leave these permissions in a different order in etcd than here. */
    static boolean mayDiverge(List<Permission> permissions) {
        return permissions.size() >= STABLE_PERMISSIONS_MAX
                && permissions.stream().map(Permission::getKey).distinct().count() < permissions.size();
    }

    private static Asked ask(Session session, Member member, long nanos) throws CommandFailure {
        String failure = "it has no client URL";
        for (String url : member.getClientURLsList()) {
            try (Client client = session.connect(url)) {
                return new Asked(
                        member, client.unary(Rpc.status(), StatusRequest.getDefaultInstance(), nanos), "", url);
            } catch (RpcFailure unreachable) {
                failure = url + ": " + unreachable.text();
            }
        }
        return new Asked(member, null, failure, "");
    }

    /** The problems that must be fixed first, one line each. */
    static List<String> obstacles(List<Asked> members, List<AlarmMember> alarms) {
        List<String> found = new ArrayList<>();
        for (Asked each : members) {
            if (each.member().getIsLearner()
                    && StandbyNames.isMarked(each.member().getName())) continue;
            StatusResponse status = each.status();
            if (each.member().getName().isEmpty()) {
                found.add(each.name() + " has never started: start it, or remove it");
            } else if (status == null) {
                found.add(each.name() + " is not responding (" + each.failure()
                        + "): all members must be running while one is replaced");
            } else {
                version(status.getVersion()).ifPresent(problem -> found.add(each.name() + " " + problem.text()));
                if (status.getIsLearner()) found.add(each.name() + " is a learner: promote it, or remove it");
                if (status.getDowngradeInfo().getEnabled()) {
                    found.add(each.name() + " is part of a downgrade to "
                            + status.getDowngradeInfo().getTargetVersion() + ": finish or cancel it");
                }
            }
        }
        for (AlarmMember alarm : alarms) {
            if (alarm.getAlarm() == AlarmType.NONE) continue;
            found.add("alarm " + alarm.getAlarm() + " is active on member " + Long.toHexString(alarm.getMemberID())
                    + ": fix the cause and disarm it");
        }
        return found;
    }

    /** What is wrong with a member's version. Without a refusal, Binnacle can still follow that member's log. */
    public record VersionProblem(String text, boolean refusal) {}

    /** The problem with a version; empty if the version is acceptable. */
    public static Optional<VersionProblem> version(String version) {
        Matcher parts = VERSION.matcher(version);
        if (!parts.matches()) return refusal("runs unrecognized version " + version);
        int minor = Integer.parseInt(parts.group(1));
        if (minor < 5) return refusal("runs " + version + ": upgrade the cluster to 3.5 first");
        int least = PatchReleases.firstAlike(minor);
        if (least < 0) return refusal("runs " + version + ", which is newer than " + Release.ETCD);
        if (Integer.parseInt(parts.group(2)) >= least) return Optional.empty();
        String warning = "runs " + version + ": upgrade it to 3." + minor + "." + least
                + " first, since older patch releases apply some requests differently";
        return Optional.of(new VersionProblem(warning, false));
    }

    private static Optional<VersionProblem> refusal(String text) {
        return Optional.of(new VersionProblem(text, true));
    }
}
