package io.binnacle.sim.check;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.base.Check;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.snapshots.Replica;
import io.binnacle.member.state.commands.AuthView;
import io.binnacle.sim.check.RightsModel.Asked;
import io.binnacle.sim.check.RightsModel.Fact;
import io.binnacle.sim.client.Access;
import io.binnacle.sim.client.Endings;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.client.Requests;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.crypto.bcrypt.BCrypt;

/**
 * Checks that users and roles decide each call as the model does, in some state that they had during the call. The
 * states are those after each entry, and each accepted change must lead from one to the next.
 */
public final class RightsCheck {

    /** A member waits longer than this for the entry of a token, before it calls the token invalid. */
    private static final long TOKEN_WAIT_NANOS = 5_000_000_000L;

    /** A state, when a member first reached it, and the revision of the keys then. */
    private record Seen(AuthView view, RightsModel model, long nanos, long revision) {}

    /** What a host has published. Its replica is another after each start and each snapshot. */
    private record Had(long order, Replica replica) {}

    /** By {@link #order}. */
    private final TreeMap<Long, Seen> states = new TreeMap<>();

    /** Each host's states, by the time from which it had them. */
    private final Map<Integer, TreeMap<Long, Had>> ofHosts = new HashMap<>();

    private List<KvCheck.LeaseEnd> leaseEnds = List.of();
    private final Map<ByteString, String> passwords = new HashMap<>();

    /** Enabling is the only change that keeps the revision. */
    private static long order(AuthView view) {
        return 2 * view.revision() + (view.enabled() ? 1 : 0);
    }

    /** Sees a member after each turn, and after each entry, since it publishes only the last state of a batch. */
    public void look(Life life, long nanos) {
        Published now = life.member().published();
        Replica replica = now.replica();
        AuthView view = replica.auth().view();
        states.computeIfAbsent(order(view), order -> {
            var later = states.higherEntry(order); // a pod's first entries are applied before it counts as a member
            long reachedNanos = later == null ? nanos : later.getValue().nanos();
            return new Seen(view, model(view), reachedNanos, replica.store().revision());
        });
        Had had = new Had(order(now.auth()), replica);
        TreeMap<Long, Had> its = ofHosts.computeIfAbsent(life.host().number(), _ -> new TreeMap<>());
        if (its.isEmpty() || !its.lastEntry().getValue().equals(had)) its.put(nanos, had);
    }

    private RightsModel model(AuthView view) {
        Set<Fact> facts = new HashSet<>(view.enabled() ? Set.of(RightsModel.ENABLED) : Set.of());
        view.users().forEach((name, user) -> {
            String password = passwords.computeIfAbsent(user.getPassword(), RightsCheck::password);
            facts.add(new Fact(name, "", user.getOptions().getNoPassword() ? RightsModel.NO_PASSWORD : password));
            for (String role : user.getRolesList()) facts.add(new Fact(name, role, ""));
        });
        view.roles().forEach((name, role) -> {
            facts.add(new Fact("", name, ""));
            for (var right : role.getKeyPermissionList()) facts.add(new Fact("", name, right));
        });
        return new RightsModel(facts);
    }

    private static String password(ByteString stored) {
        String hash = stored.toStringUtf8();
        return Requests.PASSWORDS.stream()
                .filter(each -> hash.startsWith("$") && BCrypt.checkpw(each, hash))
                .findFirst()
                .orElse(RightsModel.OTHER_PASSWORD);
    }

    /** Checks the calls that have an outcome. Of the others, it returns the requests that cannot have taken effect. */
    public Set<Message> check(KvHistory history, List<KvCheck.LeaseEnd> ends, List<Access> accesses) {
        leaseEnds = ends;
        Set<Message> forbidden = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Access access : accesses) {
            Operation call = access.operation();
            List<Seen> during = during(access, call.outcome() != Operation.Outcome.REFUSED && !isLocal(call.request()));
            if (during.isEmpty() || explains(during, access, history)) continue;
            if (call.outcome() != Operation.Outcome.UNKNOWN)
                throw new Violation(
                        "rights",
                        KvCheck.text(access + " fits none of "
                                + during.stream()
                                        .map(seen -> seen.model.sorted())
                                        .toList()));
            forbidden.add(call.request());
        }
        return forbidden;
    }

    private boolean explains(List<Seen> during, Access access, KvHistory history) {
        Operation call = access.operation();
        Asked asked = RightsModel.name(call.request()).startsWith("Auth") ? Asked.of(call.request()) : null;
        if (call.outcome() == Operation.Outcome.REFUSED) {
            String why = Check.present(call.status()).message();
            if (why.endsWith("auth token")) return mayEndToken(access) || mayLackToken(access);
            // A member that takes auth to be off passes on no name, and the entry may come after the enabling.
            if (why.equals(Endings.NO_USER)
                    && during.stream().map(seen -> seen.model.isOn()).distinct().count() > 1) return true;
            boolean denied = why.endsWith("permission denied");
            boolean byState = asked != null && !why.matches(".*(is old|learner)");
            if (!(denied || byState) || (call.request() instanceof WatchCreateRequest && mayEndToken(access)))
                return true;
            if (during.stream().anyMatch(seen -> !permits(seen.model, access, history, false))) return true;
            return !denied && during.stream().anyMatch(seen -> !seen.model.accepts(Check.present(asked)));
        }
        if (during(access, false).stream().noneMatch(seen -> keepsToken(seen, access))) return false;
        for (int at = 0; at < during.size(); at++) {
            RightsModel model = during.get(at).model;
            RightsModel next = during.get(Math.min(at + 1, during.size() - 1)).model;
            if (!permits(model, access, history, true)) continue;
            if (asked == null || call.response() == null) return true;
            boolean leads = model.leadsTo(asked, model) || model.leadsTo(asked, next);
            if (leads && model.accepts(asked) && model.tells(asked, call.response())) return true;
        }
        return false;
    }

    /**
     * The states from the one that a call's host had at its beginning, or that any host had if it is {@code
     * linearizable}.
     */
    private List<Seen> during(Access access, boolean linearizable) {
        Operation call = access.operation();
        Had atHost = had(access.host(), call.calledNanos());
        // What a caller has read or written at a revision comes after the states from before that revision.
        long revision = linearizable && !RightsModel.name(call.request()).startsWith("Auth") ? call.revision() : 0;
        if (call.response() instanceof WatchResponse watch && watch.getEventsCount() > 0)
            revision = watch.getEventsList().getLast().getKv().getModRevision();
        List<Seen> during = new ArrayList<>();
        long endNanos = call.outcome() == Operation.Outcome.UNKNOWN ? Long.MAX_VALUE : call.returnedNanos();
        for (Seen seen : states.tailMap(atHost == null ? 0 : atHost.order()).values()) {
            if (seen.revision() < revision || (linearizable && seen.nanos() < call.calledNanos())) during.clear();
            if (!during.isEmpty() && seen.nanos() > endNanos) break;
            during.add(seen);
        }
        return during;
    }

    private List<Seen> during(Operation login) {
        return during(new Access(0, "", null, login), true);
    }

    private @Nullable Had had(int host, long beforeNanos) {
        var entry = ofHosts.getOrDefault(host, new TreeMap<>()).lowerEntry(beforeNanos);
        return entry == null ? null : entry.getValue();
    }

    /** Whether auth was off, or the caller's password has changed, in a state from its login to the end of its call. */
    private boolean mayEndToken(Access access) {
        if (access.login() == null) return false;
        List<Seen> ends = new ArrayList<>(during(access, false));
        ends.addAll(during(access.login()));
        var orders = ends.stream().mapToLong(seen -> order(seen.view)).summaryStatistics();
        return states.subMap(orders.getMin(), true, orders.getMax(), true).values().stream()
                .anyMatch(
                        seen -> !seen.model.isOn() || !password(seen, access).equals(password(ends.getLast(), access)));
    }

    /** Tokens live in memory, so a member has only those of the logins that it has applied itself. */
    private boolean mayLackToken(Access access) {
        if (access.login() == null) return false;
        Operation call = access.operation();
        Had atLogin = had(access.host(), access.login().calledNanos());
        Had atEnd = Check.present(had(access.host(), call.returnedNanos()));
        return atLogin == null
                || !atLogin.replica().equals(atEnd.replica())
                || call.returnedNanos() - call.calledNanos() > TOKEN_WAIT_NANOS;
    }

    private static boolean isLocal(Message request) {
        boolean ordered = RightsModel.name(request).matches("Range|Put|DeleteRange|Txn|LeaseRevoke|Auth.*");
        return !ordered || KvModel.isSerializable(request);
    }

    /** Whether the caller's password is still one that it had during its login, if it has a token. */
    private boolean keepsToken(Seen seen, Access access) {
        boolean logsIn = RightsModel.name(access.operation().request()).equals("Authenticate");
        if (access.login() == null || logsIn || !seen.model().isOn()) return true;
        return during(access.login()).stream()
                .anyMatch(each -> password(each, access).equals(password(seen, access)));
    }

    private static ByteString password(Seen seen, Access access) {
        var user = seen.view().users().get(access.user());
        return user == null ? ByteString.EMPTY : user.getPassword();
    }

    /** Whether a state permits a call; {@code doubt} where that depends on what the call does not show. */
    private boolean permits(RightsModel model, Access access, KvHistory history, boolean doubt) {
        String user = access.user();
        Message request = access.operation().request();
        if (!model.isOn() || RightsModel.name(request).equals("Authenticate")) return true;
        if (user.isEmpty()) return doubt && !RightsModel.name(request).matches("Put|Range|DeleteRange|WatchCreate");
        if (model.has(user, "root")) return true;
        BiPredicate<ByteString, ByteString> reads =
                (key, end) -> model.covers(user, Permission.Type.READ, key, end, doubt);
        BiPredicate<ByteString, ByteString> writes =
                (key, end) -> model.covers(user, Permission.Type.WRITE, key, end, doubt);
        ByteString one = ByteString.EMPTY;
        // Whoever uses a lease must be allowed to write all its keys.
        LongPredicate owns = lease -> lease == 0
                || (doubt && keys(lease, access.operation(), history).allMatch(key -> writes.test(key, one)));
        Predicate<Message> permitted = part -> switch (part) {
            case RangeRequest it -> reads.test(it.getKey(), it.getRangeEnd());
            case WatchCreateRequest it -> reads.test(it.getKey(), it.getRangeEnd());
            case PutRequest it ->
                writes.test(it.getKey(), one)
                        && owns.test(it.getLease())
                        && (!it.getPrevKv() || reads.test(it.getKey(), one));
            case DeleteRangeRequest it ->
                writes.test(it.getKey(), it.getRangeEnd())
                        && (!it.getPrevKv() || reads.test(it.getKey(), it.getRangeEnd()));
            case LeaseRevokeRequest it -> owns.test(it.getID());
            default ->
                switch (RightsModel.name(part)) {
                    case "LeaseGrant", "AuthStatus" -> true;
                    case "LeaseTimeToLive", "LeaseKeepAlive", "LeaseLeases" -> doubt;
                    case "AuthUserGet" -> Asked.of(part).user().equals(user);
                    case "AuthRoleGet" -> model.has(user, Asked.of(part).role());
                    default -> false;
                };
        };
        if (access.operation().response() instanceof LeaseTimeToLiveResponse told)
            return told.getKeysList().stream().allMatch(key -> reads.test(key, one));
        var compares = KvModel.txns(request).flatMap(txn -> txn.getCompareList().stream());
        return KvModel.parts(request).stream().allMatch(permitted)
                && compares.allMatch(it -> reads.test(it.getKey(), it.getRangeEnd()));
    }

    /** The keys that a lease had just before a call's revision, and still had after it unless the call has ended it. */
    private Stream<ByteString> keys(long lease, Operation call, KvHistory history) {
        long revision = Math.clamp(call.revision(), 1, history.revision());
        boolean ends = call.request() instanceof LeaseRevokeRequest
                && leaseEnds.contains(new KvCheck.LeaseEnd(lease, revision));
        return history.look(Math.max(1, revision - 1)).values().stream()
                .filter(pair -> pair.getLease() == lease)
                .filter(pair -> ends || pair.equals(history.at(KvHistory.name(pair.getKey()), revision)))
                .map(pair -> pair.getKey());
    }
}
