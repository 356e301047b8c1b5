package io.binnacle.member.serving.audit;

import io.binnacle.api.audit.AuditRecord;
import io.binnacle.api.kv.WatchRequest;
import io.binnacle.api.wire.ProtoFields;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.serving.admission.Identities;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.credentials.PasswordAsker;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.ForwardingCall;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.TappedReceiver;
import io.binnacle.tls.HostNames;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Adds to the audit log what no entry of the Raft log shows: connections, refused calls, maintenance, and reads if the
 * operator wants them. Runs on the event loops.
 */
final class CallAudit {
    /** Bounds each loop's map, which never learns of a close. A connection that is forgotten is recorded again. */
    private static final int CONNECTIONS_MAX = 4096;

    /** These bypass the log, or enter it without their user. */
    private static final Set<String> ADMINISTRATION = Set.of(
            "Snapshot",
            "Defragment",
            "MoveLeader",
            "Downgrade",
            "MemberAdd",
            "MemberRemove",
            "MemberUpdate",
            "MemberPromote");

    private static final Set<String> READS = Set.of("Range", "RangeStream", "Txn", "Leader", "Observe");

    /** {@code credentials} is a hash of the token and the certificate, so that neither is kept. */
    private record Caller(int credentials, String user) {}

    private final LocalMember member;
    private final AuditLog log;
    private final Denials denials;
    private final Identities identities;

    /** By loop, then by address, with the longest unused first. */
    private final Map<Integer, LinkedHashMap<String, Caller>> callers = new ConcurrentHashMap<>();

    CallAudit(LocalMember member, AuditLog log, Denials denials, Identities identities) {
        this.member = member;
        this.log = log;
        this.denials = denials;
        this.identities = identities;
    }

    RpcMethod follow(RpcMethod method) {
        String label = method.method().replaceAll("(?<=.)(?=[A-Z][a-z])", "-").toLowerCase(Locale.ROOT);
        return method.handledBy(call -> {
            Followed followed = new Followed(call, method.method(), label);
            return new TappedReceiver(method.handler().start(followed), followed::received, followed::judge);
        });
    }

    /** Records a connection's first call with these credentials. Null if the token is not valid, or not yet. */
    private @Nullable String identify(Call call) {
        LinkedHashMap<String, Caller> known =
                callers.computeIfAbsent(call.loop().index(), unused -> new LinkedHashMap<>(16, 0.75f, true));
        List<X509Certificate> chain = call.peerCertificates();
        int credentials = 31 * Objects.hashCode(Identities.tokenOf(call)) + chain.hashCode();
        Caller before = known.get(call.remoteAddress());
        if (before != null && before.credentials() == credentials) return before.user();
        Identity who = identities.of(call);
        if (who == null) return null;
        known.put(call.remoteAddress(), new Caller(credentials, who.user()));
        if (known.size() > CONNECTIONS_MAX) known.pollFirstEntry();
        log.add(new AuditRecord("connect")
                .with("user", who.user())
                .with("certificate", chain.isEmpty() ? "" : HostNames.commonName(chain.getFirst()))
                .with("address", call.remoteAddress()));
        return who.user();
    }

    /** A call, which is judged at its first response or at its end. */
    private final class Followed implements ForwardingCall {
        private final Call call;
        private final String method;
        private final String label;
        private @Nullable String user;
        private Bytes request = Bytes.EMPTY;
        private boolean judged;

        Followed(Call call, String method, String label) {
            this.call = call;
            this.method = method;
            this.label = label;
            this.user = identify(call);
        }

        void received(Bytes message) {
            if (!judged) request = message;
            if (method.equals("Watch") && recordsReads() && createsWatch(message)) log.add(record("call", message));
        }

        void judge(Status status) {
            if (judged) return;
            judged = true;
            if (user == null) user = identify(call);
            if (!status.ok() && Denials.isDenial(status.message())) {
                AuditRecord record =
                        record("denied", request).with("name", login()).with("error", status.message());
                denials.add(PasswordAsker.hostOf(call.remoteAddress()), record);
            } else if (ADMINISTRATION.contains(method) || (status.ok() && recordsReads() && READS.contains(method))) {
                // Only the code, since the text of an error may quote its request.
                log.add(record("call", request)
                        .with("error", status.ok() ? "" : status.code().name()));
            }
            request = Bytes.EMPTY;
        }

        private boolean recordsReads() {
            return log.scope().reads()
                    && (user == null || !log.scope().skipped().contains(user));
        }

        /** The name in a failed login, if there is such a user. Any other may be a password in the wrong field. */
        private String login() {
            String name = method.equals("Authenticate")
                    ? ProtoFields.bytes(request, 1).toUtf8()
                    : "";
            return member.published().auth().users().containsKey(name) ? name : "";
        }

        private AuditRecord record(String op, Bytes message) {

            return RequestRecords.ofCall(new AuditRecord(op).with("method", label), method, message)
                    .with("user", user == null ? "" : user)
                    .with("address", call.remoteAddress());
        }

        @Override
        public Call delegate() {
            return call;
        }

        @Override
        public void send(Bytes message) {
            judge(Status.OK);
            call.send(message);
        }

        @Override
        public void send(long length, MessageBody body) {
            judge(Status.OK);
            call.send(length, body);
        }

        @Override
        public void finish(Status status, Metadata trailers) {
            judge(status);
            call.finish(status, trailers);
        }
    }

    private static boolean createsWatch(Bytes message) {
        try {
            return WatchRequest.decode(message) instanceof WatchRequest.Create;
        } catch (ProtoFormatException malformed) {
            return false; // the service refuses it
        }
    }
}
