package io.binnacle.sim.check;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.sim.client.KeySpan;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The simplest model of etcd's users and roles: a set of facts, and the requests that add and remove them. */
record RightsModel(Set<RightsModel.Fact> facts) {

    /** A user with its password, a role, a role's permission, or a user who has a role. */
    record Fact(String user, String role, Object detail) {}

    static final Fact ENABLED = new Fact("", "", "enabled");
    static final String NO_PASSWORD = "-";
    static final String OTHER_PASSWORD = "?";

    private static final String ROOT = "root";

    /** What a request of the Auth service names. Its messages have different words for the same things. */
    record Asked(String method, String user, String role, String password, Permission right) {

        static Asked of(Message request) {
            Map<String, String> texts = new HashMap<>();
            request.getAllFields().forEach((field, value) -> texts.put(field.getName(), value.toString()));
            String method = name(request);
            boolean ofRole = method.startsWith("AuthRole");
            String user = ofRole ? "" : texts.getOrDefault("user", texts.getOrDefault("name", ""));
            String role = texts.getOrDefault("role", ofRole ? texts.getOrDefault("name", "") : "");
            var right = Permission.newBuilder();
            if (request instanceof AuthRoleGrantPermissionRequest grant) right.mergeFrom(grant.getPerm());
            if (request instanceof AuthRoleRevokePermissionRequest it)
                right.setKey(it.getKey()).setRangeEnd(it.getRangeEnd());
            boolean none = request instanceof AuthUserAddRequest add
                    && add.getOptions().getNoPassword();
            return new Asked(
                    method, user, role, none ? NO_PASSWORD : texts.getOrDefault("password", ""), right.build());
        }

        boolean hasKeyOf(Fact fact) {
            return fact.role.equals(role)
                    && fact.detail instanceof Permission it
                    && it.getKey().equals(right.getKey());
        }

        boolean hasRangeOf(Fact fact) {
            return hasKeyOf(fact) && ((Permission) fact.detail).getRangeEnd().equals(right.getRangeEnd());
        }
    }

    static String name(Message request) {
        return request.getDescriptorForType().getName().replace("Request", "");
    }

    /** For messages, which enter the trace. The hash of a permission differs between processes. */
    List<String> sorted() {
        return facts.stream().map(Fact::toString).sorted().toList();
    }

    boolean isOn() {
        return facts.contains(ENABLED);
    }

    boolean has(String user, String role) {
        return facts.contains(new Fact(user, role, ""));
    }

    /** Whether a user's roles cover a range; {@code doubt} for an empty one, which etcd decides by accident. */
    boolean covers(String user, Permission.Type type, ByteString key, ByteString end, boolean doubt) {
        if (isEmpty(key, end)) return doubt;
        KeySpan asked = KeySpan.of(key, end);
        String from = asked.from();
        for (String before = null; !from.equals(before); ) {
            before = from;
            for (Fact fact : facts) {
                if (!(fact.detail instanceof Permission right) || !has(user, fact.role)) continue;
                boolean fits = right.getPermType() == type || right.getPermType() == Permission.Type.READWRITE;
                KeySpan granted = KeySpan.of(right.getKey(), right.getRangeEnd());
                if (fits && granted.holds(from)) from = granted.to();
            }
        }
        return !asked.holds(from);
    }

    private static boolean isEmpty(ByteString key, ByteString end) {
        return key.isEmpty() || KeySpan.of(key, end).isEmpty();
    }

    /** Whether this state accepts a request, if its caller may send it. */
    boolean accepts(Asked asked) {
        boolean user = !asked.user.isEmpty() && facts.stream().anyMatch(fact -> fact.user.equals(asked.user));
        boolean role = has("", asked.role);
        boolean ofRoot = isOn() && asked.user.equals(ROOT);
        return switch (asked.method) {
            case "AuthEnable" -> has(ROOT, ROOT);
            case "Authenticate" -> isOn() && facts.contains(new Fact(asked.user, "", asked.password));
            case "AuthUserAdd" -> !user && !asked.user.isEmpty();
            case "AuthUserGet", "AuthUserChangePassword" -> user;
            case "AuthUserDelete" -> user && !ofRoot;
            case "AuthUserGrantRole" -> user && (role || asked.role.equals(ROOT));
            case "AuthUserRevokeRole" ->
                user && !asked.role.isEmpty() && has(asked.user, asked.role) && !(ofRoot && asked.role.equals(ROOT));
            case "AuthRoleAdd" -> !role && !asked.role.isEmpty();
            case "AuthRoleGet" -> role;
            case "AuthRoleDelete" -> role && !(isOn() && asked.role.equals(ROOT));
            case "AuthRoleGrantPermission" -> role && !isEmpty(asked.right.getKey(), asked.right.getRangeEnd());
            case "AuthRoleRevokePermission" -> facts.stream().anyMatch(asked::hasRangeOf);
            default -> true;
        };
    }

    /** Whether a request that this state accepts leads to the other. */
    boolean leadsTo(Asked asked, RightsModel other) {
        Set<Fact> next = new HashSet<>(facts);
        switch (asked.method) {
            case "AuthEnable" -> next.add(ENABLED);
            case "AuthDisable" -> next.remove(ENABLED);
            case "AuthUserAdd", "AuthUserGrantRole", "AuthRoleAdd" ->
                next.add(new Fact(asked.user, asked.role, asked.password));
            case "AuthUserRevokeRole" -> next.remove(new Fact(asked.user, asked.role, ""));
            case "AuthUserDelete" -> next.removeIf(fact -> fact.user.equals(asked.user));
            case "AuthRoleDelete" -> next.removeIf(fact -> fact.role.equals(asked.role));
            case "AuthRoleRevokePermission" -> next.removeIf(asked::hasRangeOf);
            case "AuthUserChangePassword" -> {
                if (next.removeIf(
                        it -> it.user.equals(asked.user) && it.role.isEmpty() && !it.detail.equals(NO_PASSWORD)))
                    next.add(new Fact(asked.user, "", asked.password.isEmpty() ? OTHER_PASSWORD : asked.password));
            }
            case "AuthRoleGrantPermission" -> {
                // A grant replaces only the first permission with its key, so among several any may stay.
                boolean several = facts.stream().filter(asked::hasKeyOf).count() > 1;
                next.removeIf(fact -> asked.hasRangeOf(fact) && !(several && other.facts.contains(fact)));
                next.add(new Fact("", asked.role, asked.right));
            }
            default -> {}
        }
        return next.equals(other.facts);
    }

    /** Whether a response tells this state. */
    boolean tells(Asked asked, Message response) {
        Set<Object> told = new HashSet<>();
        for (Object field : response.getAllFields().values()) {
            if (field instanceof List<?> list) told.addAll(list);
        }
        Stream<Object> known = facts.stream().map(fact -> switch (asked.method) {
            case "AuthUserList" -> fact.user;
            case "AuthRoleList" -> has("", fact.role) ? fact.role : "";
            case "AuthUserGet" -> fact.user.equals(asked.user) ? fact.role : "";
            case "AuthRoleGet" -> fact.role.equals(asked.role) ? fact.detail : "";
            default -> "";
        });
        // The root role shows a permission that it does not store.
        return asked.role.equals(ROOT)
                || told.equals(known.filter(each -> !each.equals("")).collect(Collectors.toSet()));
    }
}
