package io.binnacle.client.status;

import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmResponse;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.api.status.AutopilotStatus;
import io.binnacle.api.status.Certificate;
import io.binnacle.api.status.StandbyStatus;
import io.binnacle.base.Code;
import io.binnacle.base.StandbyNames;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.HttpPage;
import io.binnacle.client.diagnosis.ClusterStatus.Alarm;
import io.binnacle.client.diagnosis.MemberReport;
import io.binnacle.client.diagnosis.MemberReport.Server;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.client.diagnosis.MemberStatus.State;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import java.io.IOException;
import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Asks one endpoint all that it will tell, and keeps the answers. Used by one thread at a time. */
final class Probe implements AutoCloseable {
    private static final AlarmRequest ALARMS =
            AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.GET).build();
    /** An alarm among the errors of a status, which needs no quorum. The spacing varies, and an id of 0 is left out. */
    private static final Pattern ALARM = Pattern.compile("(?:memberID: *(\\d+) +)?alarm: *(\\w+) *");

    private static final String MEMORY_FULL = "etcdserver: not enough memory";
    private static final String TIMED_OUT = "timed out";
    private static final long CONNECT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

    /** A connection shows the certificates of its start, so it is not kept for longer while it can be replaced. */
    private static final long KEPT_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

    private static final Set<Code> REFUSALS =
            Set.of(Code.UNAUTHENTICATED, Code.PERMISSION_DENIED, Code.INVALID_ARGUMENT);

    private final ClientConfig config;
    private final ChannelSettings transport;
    private final Client client;
    private final long openedNanos;
    private final Set<Alarm> alarms = new LinkedHashSet<>();
    private List<X509Certificate> chain = List.of();
    private @Nullable Scrape scrape;
    private @Nullable AutopilotStatus autopilot;
    private @Nullable StandbyStatus standby;
    private @Nullable StatusResponse status;
    private @Nullable MemberListResponse list;
    private boolean committed;
    private boolean mute;
    /** What a starting process waits for. One that asks to rejoin reports this before it has a member id. */
    private String waitsFor = "";

    private @Nullable RpcFailure failure;

    /** Prepares for one endpoint, without connecting. */
    Probe(Surveyor surveyor, String endpoint) throws CommandFailure {
        config = surveyor.config().at(List.of(endpoint));
        transport = surveyor.transport(endpoint);
        client = Client.open(config, transport, (method, attempt, failed, peer) -> {});
        openedNanos = System.nanoTime();
    }

    /** Takes over the connection and the login of an earlier probe. */
    Probe(Probe earlier) {
        config = earlier.config;
        transport = earlier.transport;
        client = earlier.client;
        openedNanos = earlier.openedNanos;
    }

    boolean isWorthKeeping() {
        return list != null
                && (failure == null || !REFUSALS.contains(failure.code()))
                && (!committed || System.nanoTime() - openedNanos < KEPT_NANOS_MAX);
    }

    /**
     * Gives each answer its own time, so that a slow machine on either side is not taken for
     * a lost quorum. What needs a quorum comes last, and is left out where it cannot succeed.
     */
    void ask(long reachNanos, long nanos) throws InterruptedException {
        long deadline = System.nanoTime() + nanos;
        try {
            chain = client.reach(reachNanos).certificates();
            readMetrics(nanos / 2);
            readAutopilot(nanos / 2);
            readStandby(nanos / 2);
            if (config.credentials().login() && client.token().isEmpty() && mayCommit()) {
                client.login(nanos);
                readAutopilot(nanos / 2); // root is told more
            }
            readStatus(nanos);
            if (learner()) return; // it would refuse the rest
            list = client.unary(Rpc.memberList(), MemberListRequest.getDefaultInstance(), nanos);
            if (!mayCommit()) return;
            // This call goes through the log, so its answer proves that the member can commit and apply.
            readAlarms(nanos);
            committed = true;
        } catch (RpcFailure failed) {
            failure = failed;
            if (scrape == null && failed.isDialError()) {
                readMetricsOfShedding(Math.min(reachNanos, left(deadline)));
            }
            mute = memberId() == 0
                    && error().equals(TIMED_OUT)
                    && Surveyor.isOpen(endpoint(), Math.min(reachNanos, CONNECT_NANOS_MAX));
        }
    }

    /** Whether the port takes connections and answers nothing, as that of a member which has not found a quorum yet. */
    boolean isMute() {
        return mute;
    }

    /** A member that waits, is damaged or has a stalled disk may take no gRPC, but still serves its metrics. */
    private void readMetricsOfShedding(long nanos) throws InterruptedException {
        readMetrics(nanos);
        readStandby(nanos);
        if (scrape != null && standby == null && !scrape.vitals().shedsClients() && waitsFor.isEmpty()) scrape = null;
    }

    /**
     * Reads the member's figures once more. If that fails, the earlier ones stay.
     *
     * @param metrics whether to read those too, although the API answers
     */
    void refresh(long nanos, boolean metrics) throws InterruptedException {
        if (scrape != null && (metrics || status == null)) readMetrics(nanos);
        readStandby(nanos);
        try {
            if (status != null) readStatus(nanos);
        } catch (RpcFailure late) {
            return;
        }
    }

    private static long left(long deadline) {
        return Math.max(1, deadline - System.nanoTime());
    }

    /** A member lists its full memory as its own NOSPACE. If that alarm is really raised, the status has it. */
    private void readAlarms(long nanos) throws RpcFailure {
        AlarmResponse listed = client.unary(Rpc.alarm(), ALARMS, nanos);
        for (AlarmMember each : listed.getAlarmsList()) {
            boolean own = each.getMemberID() == listed.getHeader().getMemberId();
            if (own && each.getAlarm() == AlarmType.NOSPACE && status != null) continue;
            alarms.add(new Alarm(each.getMemberID(), type(each)));
        }
    }

    private static String type(AlarmMember alarm) {
        return alarm.getAlarm() == AlarmType.UNRECOGNIZED
                ? Integer.toString(alarm.getAlarmValue())
                : alarm.getAlarm().name();
    }

    private boolean mayCommit() {
        MemberReport sample = sample();
        return sample == null || (sample.hasLeader() && !learner());
    }

    private void readMetrics(long nanos) throws InterruptedException {
        try {
            Scrape read = Scrape.parse(HttpPage.get(transport, "/metrics", nanos));
            waitsFor = read.waitsFor();
            if (read.memberId() != 0 && (scrape == null || read.memberId() == scrape.memberId())) scrape = read;
        } catch (IOException unserved) {
            return; // a member may serve HTTP on another port; the API tells most of it
        }
    }

    private void readAutopilot(long nanos) throws InterruptedException {
        if (scrape == null || scrape.server() != Server.BINNACLE) return;
        try {
            autopilot = AutopilotStatus.parse(HttpPage.get(transport, AutopilotStatus.PATH, client.token(), nanos));
        } catch (IOException unserved) {
            return; // it may refuse this user, or have stopped since its metrics were read
        }
    }

    private void readStandby(long nanos) throws InterruptedException {
        if (scrape == null || !scrape.hasStandbyRole() || !scrape.learner()) return;
        try {
            standby = StandbyStatus.parse(HttpPage.get(transport, StandbyStatus.PATH, nanos));
        } catch (IOException unserved) {
            return; // its lag is then shown in entries
        }
    }

    private void readStatus(long nanos) throws RpcFailure {
        StatusResponse read;
        try {
            read = client.unary(Rpc.status(), StatusRequest.getDefaultInstance(), nanos);
        } catch (RpcFailure failed) {
            if (scrape != null && REFUSALS.contains(failed.code())) return; // before etcd 3.7, only root may ask
            throw failed;
        }
        // Behind a proxy, each answer may come from another member.
        long answered = read.getHeader().getMemberId();
        if (status != null && answered != memberId()) return;
        if (answered != memberId()) scrape = null;
        status = read;
        for (String error : read.getErrorsList()) {
            Matcher alarm = ALARM.matcher(error);
            if (!alarm.matches()) continue;
            String id = alarm.group(1);
            alarms.add(new Alarm(id == null ? 0 : new BigInteger(id).longValue(), alarm.group(2)));
        }
    }

    String endpoint() {
        return config.endpoints().getFirst();
    }

    /** The id of the member that answered, or 0. */
    long memberId() {
        if (status != null) return status.getHeader().getMemberId();
        return scrape == null ? 0 : scrape.memberId();
    }

    /** The id of its cluster, or 0 if it did not say. */
    long clusterId() {
        if (status != null) return status.getHeader().getClusterId();
        return list == null ? 0 : list.getHeader().getClusterId();
    }

    boolean learner() {
        return status != null ? status.getIsLearner() : scrape != null && scrape.learner();
    }

    /** Its member list; empty if it gave none. */
    List<Member> members() {
        return list == null ? List.of() : list.getMembersList();
    }

    /** The members that it knows if it is a standby; otherwise empty. */
    List<Member> membersOfStandby() {
        return standby == null ? List.of() : standby.members();
    }

    Set<Alarm> alarms() {
        return alarms;
    }

    /** What it showed in the handshake. */
    List<X509Certificate> chain() {
        return chain;
    }

    /** The certificates in its files, if it lists them. */
    List<Certificate> certificateFiles() {
        return scrape == null ? List.of() : scrape.certificates();
    }

    @Nullable
    MemberReport sample() {
        MemberReport scraped = scrape == null ? null : scrape.sample(autopilot);
        if (status == null) return scraped;
        return new MemberReport(
                scraped == null ? Server.UNKNOWN : scraped.server(),
                status.getVersion(),
                scraped == null ? null : scraped.release(),
                status.getLeader() != 0,
                status.getLeader(),
                status.getRaftIndex(),
                status.getRaftAppliedIndex(),
                status.getDbSize(),
                status.getDbSizeInUse(),
                scraped == null ? Math.max(0, status.getDbSizeQuota()) : scraped.quotaBytes(),
                status.getHeader().getRevision(),
                status.getErrorsList().stream().anyMatch(error -> error.startsWith(MEMORY_FULL)),
                scraped == null ? null : autopilot);
    }

    State state() {
        MemberReport sample = sample();
        if (sample == null) return State.UNREACHABLE;
        if (!sample.hasLeader()) return State.LEADERLESS;
        if (failure != null) return REFUSALS.contains(failure.code()) ? State.UNCHECKED : State.STALLED;
        if (standby != null && !standby.follows()) return State.STALLED;
        return committed || learner() ? State.HEALTHY : State.LEADERLESS; // it has found a leader only since
    }

    /** Why the probe failed, and what to try; empty if it succeeded. */
    String error() {
        if (failure == null) return "";
        if (!waitsFor.isEmpty()) return waitsFor;
        if (failure.isDialError()) return failure.reason() + "; " + failure.hint();
        if (failure.code() == Code.DEADLINE_EXCEEDED) return TIMED_OUT;
        if (!failure.is("etcdserver: user name is empty")) return failure.text();
        return config.credentials().login()
                ? "authentication is on, and a login needs a quorum"
                : "authentication is on; give --user";
    }

    /** The member that answered. */
    MemberStatus member(String name, List<String> peerUrls) {
        return new MemberStatus(
                memberId(),
                StandbyNames.given(name),
                MemberStatus.Role.of(
                        learner(), StandbyNames.isMarked(name) || (scrape != null && scrape.hasStandbyRole())),
                peerUrls,
                endpoint(),
                state(),
                error(),
                sample(),
                scrape == null ? null : scrape.vitals(),
                standby);
    }

    @Override
    public void close() {
        client.close();
    }
}
