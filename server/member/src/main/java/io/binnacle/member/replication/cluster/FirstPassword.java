package io.binnacle.member.replication.cluster;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.AuthView;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.credentials.PasswordAsker;
import io.binnacle.member.state.credentials.Passwords;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the member, but in a new or restored cluster first creates the user root and enables authentication. A
 * cluster is new until one of its members is published, and no member serves before that. So no client finds it open,
 * and a crash leaves nothing half done. Several founders may take the same steps at once.
 */
public final class FirstPassword extends Duty {
    private static final Logger LOG = LoggerFactory.getLogger(FirstPassword.class);
    private static final String ROOT = "root";

    private final Passwords passwords;
    private final String password;
    private boolean done;

    public FirstPassword(LocalMember member, Passwords passwords, String password) {
        super("first-password", member, member.setup().timing().tickNanos());
        this.passwords = passwords;
        this.password = password;
        repeatIn(0);
    }

    @Override
    protected boolean isNeeded() {
        return !done;
    }

    /** A member that is catching up also passes through the cluster's first state, so it reads before each step. */
    @Override
    protected void round() {
        if (isSettled()) {
            if (!member.published().auth().enabled())
                LOG.warn("authentication is off, as --root-password-file applies only to a new or restored cluster;"
                        + " enable it with etcdctl");
            done = true;
            member.publish();
            return;
        }
        afterRead(() -> {
            if (!isSettled()) step(await(outcome -> {})); // the next round sees what it did
        });
    }

    private boolean isSettled() {
        return member.published().auth().enabled()
                || member.membership().members().stream().anyMatch(Member::hasRun);
    }

    private void step(Consumer<Outcome> then) {
        BiConsumer<Kind, Message.Builder> propose = (kind, request) ->
                member.proposals().propose(kind, Bytes.of(request.build().toByteArray()), Identity.NONE, then::accept);
        AuthView auth = member.published().auth();
        if (!auth.users().containsKey(ROOT)) {
            Runnable refused = () -> then.accept(new Outcome.Refused(Refusal.TOO_MANY_REQUESTS));
            passwords.hash(
                    new PasswordAsker("", 0, () -> true, refused),
                    password,
                    hash -> propose.accept(
                            Kind.AUTH_USER_ADD,
                            AuthUserAddRequest.newBuilder().setName(ROOT).setHashedPassword(hash)));
        } else if (!auth.roles().containsKey(ROOT)) {
            propose.accept(Kind.AUTH_ROLE_ADD, AuthRoleAddRequest.newBuilder().setName(ROOT));
        } else if (!auth.hasRole(ROOT, ROOT)) {
            propose.accept(
                    Kind.AUTH_USER_GRANT_ROLE,
                    AuthUserGrantRoleRequest.newBuilder().setUser(ROOT).setRole(ROOT));
        } else {
            propose.accept(Kind.AUTH_ENABLE, AuthEnableRequest.newBuilder());
        }
    }
}
