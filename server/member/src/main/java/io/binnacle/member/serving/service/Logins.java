package io.binnacle.member.serving.service;

import io.binnacle.api.authpb.User;
import io.binnacle.api.etcdserverpb.AuthenticateRequest;
import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.api.etcdserverpb.InternalAuthenticateRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.io.Offload;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.member.state.commands.AuthView;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.credentials.JwtTokens;
import io.binnacle.member.state.credentials.PasswordAsker;
import io.binnacle.member.state.credentials.Passwords;
import io.binnacle.member.state.credentials.TokenScheme;
import io.binnacle.member.state.slowrequests.MessageText;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles Authenticate calls. This member checks the password at a given auth revision, then proposes the login without
 * the password. If users or roles changed in between, the whole process is retried.
 */
public final class Logins {

    private static final Logger LOG = LoggerFactory.getLogger(Logins.class);
    /** Maximum attempts for one login while users or roles keep changing. */
    private static final int ATTEMPTS_MAX = 16;

    private final Services services;
    private final Passwords passwords;
    private final Offload offload;

    /** Handles a member's logins; {@code offload} runs token signing. */
    public Logins(Services services, Passwords passwords, Offload offload) {
        this.services = services;
        this.passwords = passwords;
        this.offload = offload;
    }

    void begin(UnaryCall call, AuthenticateRequest request) {
        services.afterBarrier(call, () -> attempt(call, request, 1));
    }

    private void attempt(UnaryCall call, AuthenticateRequest request, int number) {
        if (call.ended()) return;
        AuthView auth = services.member().published().auth();
        User user = auth.users().get(request.getName());
        PasswordAsker asker = asker(call);
        if (!auth.enabled()) {
            Services.refuse(call, Refusal.AUTH_NOT_ENABLED);
        } else if (user == null || user.getOptions().getNoPassword()) {
            Refusal why = user == null ? Refusal.AUTHENTICATION_FAILED : Refusal.NO_PASSWORD_USER;
            passwords.checkNobodys(
                    asker, request.getPassword(), () -> call.loop().execute(() -> deny(call, request, why)));
        } else {
            Bytes hash = Bytes.of(user.getPassword().toByteArray());
            passwords.check(
                    asker,
                    request.getPassword(),
                    hash,
                    matches -> call.loop().execute(() -> {
                        if (!matches) {
                            deny(call, request, Refusal.AUTHENTICATION_FAILED);
                        } else {
                            propose(call, request, auth.revision(), number);
                        }
                    }));
        }
    }

    private static void deny(Call call, AuthenticateRequest request, Refusal why) {
        Status status = RefusalStatus.of(why);
        LOG.atWarn()
                .addKeyValue("user", MessageText.of(request.getName()))
                .addKeyValue("error", status.message())
                .log("invalid authentication was requested");
        call.finish(status);
    }

    private void propose(UnaryCall call, AuthenticateRequest request, long checkedRevision, int number) {
        if (call.ended()) return;
        InternalAuthenticateRequest.Builder login =
                InternalAuthenticateRequest.newBuilder().setName(request.getName());
        switch (services.identities().scheme()) {
            case TokenScheme.Simple simple -> login.setSimpleToken(simple.prefix());
            case TokenScheme.Jwt unused -> {} // signed locally once the entry is applied
            case TokenScheme.None unused -> {
                deny(call, request, Refusal.AUTHENTICATION_FAILED);
                return;
            }
        }
        services.member()
                .proposals()
                .propose(
                        Kind.AUTHENTICATE,
                        Services.encode(login),
                        Identity.NONE,
                        services.maxRequestBytes(),
                        outcome -> call.loop().execute(() -> {
                            AuthView now = services.member().published().auth();
                            if (outcome instanceof Outcome.Refused || now.revision() == checkedRevision) {
                                finish(call, request.getName(), now, outcome);
                            } else if (number < ATTEMPTS_MAX) {
                                LOG.info("revision when password checked became stale; retrying");
                                attempt(call, request, number + 1);
                            } else {
                                Services.refuse(call, Refusal.AUTH_OLD_REVISION);
                            }
                        }));
    }

    private void finish(Call call, String user, AuthView auth, Outcome outcome) {
        if (!(services.identities().scheme() instanceof TokenScheme.Jwt(JwtTokens tokens))
                || outcome instanceof Outcome.Refused) {
            services.replyOutcome(call, outcome);
        } else if (tokens.verifiesOnly()) {
            call.finish(RefusalStatus.VERIFY_ONLY_KEY);
        } else {
            Identity who = new Identity(user, auth.revision());
            long now = services.member().clock().wallMillis();
            offload.run(call.loop().elsewhere(() -> {
                Bytes answer = Services.encode(AuthenticateResponse.newBuilder().setToken(tokens.sign(who, now)));
                services.replyOutcome(call, new Outcome.Done(0, answer));
            }));
        }
    }

    /** Wraps a call's client. Rejecting the job fails the call. */
    static PasswordAsker asker(UnaryCall call) {
        long deadline = call.deadlineNanos();
        return new PasswordAsker(
                PasswordAsker.hostOf(call.remoteAddress()),
                call.requestMessage().length(),
                () -> call.wanted()
                        && (deadline == Long.MAX_VALUE || deadline - call.loop().nanoTime() > 0),
                () -> call.loop().execute(() -> Services.refuse(call, Refusal.TOO_MANY_REQUESTS)));
    }
}
