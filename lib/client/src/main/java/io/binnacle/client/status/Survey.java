package io.binnacle.client.status;

import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.base.StandbyNames;
import io.binnacle.client.Endpoint;
import io.binnacle.client.diagnosis.ClusterHealth;
import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.HealthFinding;
import io.binnacle.client.diagnosis.MemberReport;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.client.diagnosis.MemberStatus.State;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.command.CommandFailure;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gathers a cluster's status in three rounds, each with all its members at once. Not thread-safe.
 *
 * <ol>
 *   <li>Ask the given endpoints.
 *   <li>Ask the other members that these list.
 *   <li>Read everybody's figures again, so that the lag compares one moment.
 * </ol>
 */
public final class Survey implements AutoCloseable {
    private static final long REFRESH_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private interface Question {
        void put(Probe probe) throws InterruptedException;
    }

    private final ClientConfig config;
    private final Surveyor surveyor;
    /** By {@link #address}; those of the given endpoints come first. */
    private final Map<String, Probe> probes = new LinkedHashMap<>();

    private List<Probe> given = List.of();

    /** The probes of the last look whose connections this one has not taken over. */
    private final Map<String, Probe> kept = new HashMap<>();

    private List<Member> remembered = List.of();

    public Survey(Surveyor surveyor) {
        this.surveyor = surveyor;
        this.config = surveyor.config();
    }

    /** One look. A further one keeps the connections that work, and the member list in case nobody gives one. */
    public ClusterStatus ask() throws CommandFailure, InterruptedException {
        if (!told().isEmpty()) remembered = told();
        kept.values().forEach(Probe::close);
        kept.clear();
        probes.forEach((address, probe) -> {
            if (probe.isWorthKeeping()) {
                kept.put(address, probe);
            } else {
                probe.close();
            }
        });
        probes.clear();
        Question all = probe -> probe.ask(surveyor.reachNanos(), surveyor.nanos());
        given = add(config.endpoints());
        ask(given, all);
        ask(add(urlsOfSilentMembers()), all);
        return refresh(false);
    }

    /** Reads the figures and metrics of those that answered once more. Their states stay as they were. */
    ClusterStatus askAgain() throws CommandFailure, InterruptedException {
        return refresh(true);
    }

    private ClusterStatus refresh(boolean metrics) throws CommandFailure, InterruptedException {
        long nanos = Math.min(surveyor.nanos(), REFRESH_NANOS_MAX);
        ask(List.copyOf(probes.values()), probe -> probe.refresh(nanos, metrics));
        return status();
    }

    @Override
    public void close() {
        probes.values().forEach(Probe::close);
        kept.values().forEach(Probe::close);
    }

    /** Makes a probe for each endpoint that has none. */
    private List<Probe> add(List<String> endpoints) throws CommandFailure {
        List<Probe> added = new ArrayList<>();
        for (String endpoint : endpoints) {
            if (probes.containsKey(address(endpoint))) continue;
            Probe earlier = kept.remove(address(endpoint));
            Probe probe = earlier == null ? new Probe(surveyor, endpoint) : new Probe(earlier);
            probes.put(address(endpoint), probe);
            added.add(probe);
        }
        return added;
    }

    /** Equal for two spellings of one endpoint. */
    private String address(String text) {
        Endpoint endpoint = Endpoint.of(text);
        return endpoint.secured(config.tls().configured()) + " " + endpoint.target();
    }

    private static void ask(List<Probe> probes, Question question) throws InterruptedException {
        List<Callable<Probe>> tasks = new ArrayList<>();
        for (Probe probe : probes) {
            tasks.add(() -> {
                question.put(probe);
                return probe;
            });
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Probe> task : threads.invokeAll(tasks)) {
                if (task.state() == Future.State.FAILED) throw new IllegalStateException(task.exceptionNow());
            }
        }
    }

    private List<String> urlsOfSilentMembers() {
        return listed().stream()
                .filter(member -> answerOf(member.getID()).isEmpty())
                .flatMap(member -> clientUrls(member).stream())
                .toList();
    }

    private static List<String> clientUrls(Member member) {
        return StandbyNames.clientUrls(member.getName(), member.getClientURLsList());
    }

    /** The cluster id of the first endpoint that reported one, or 0. */
    private long clusterId() {
        return probes.values().stream()
                .mapToLong(Probe::clusterId)
                .filter(id -> id != 0)
                .findFirst()
                .orElse(0);
    }

    /** The probes that a member answered, unless it is of another cluster. */
    private Stream<Probe> answered() {
        long cluster = clusterId();
        return probes.values().stream()
                .filter(probe -> probe.memberId() != 0 && (probe.clusterId() == 0 || probe.clusterId() == cluster));
    }

    private Optional<Probe> answerOf(long memberId) {
        return answered().filter(probe -> probe.memberId() == memberId).min(Comparator.comparing(Probe::state));
    }

    /** The member list of whoever has applied the most; empty if nobody gave one. */
    private List<Member> told() {
        return newest(Probe::members);
    }

    private List<Member> newest(Function<Probe, List<Member>> list) {
        return answered()
                .filter(probe -> !list.apply(probe).isEmpty())
                .max(Comparator.comparingLong(Survey::appliedIndex))
                .map(list)
                .orElse(List.of());
    }

    /** That list, or else the one of an earlier look if a member of it answers, or else a standby's. */
    private List<Member> listed() {
        List<Member> told = told();
        if (!told.isEmpty()) return told;
        boolean same =
                remembered.stream().anyMatch(member -> answerOf(member.getID()).isPresent());
        return same ? remembered : newest(Probe::membersOfStandby);
    }

    private static long appliedIndex(Probe probe) {
        MemberReport sample = probe.sample();
        return sample == null ? 0 : sample.appliedIndex();
    }

    private ClusterStatus status() throws CommandFailure {
        List<Member> listed = listed();
        Stream<MemberStatus> found = listed.isEmpty()
                ? answered()
                        .map(Probe::memberId)
                        .distinct()
                        .map(id -> answerOf(id).orElseThrow().member("", List.of()))
                : listed.stream().map(this::member);
        List<MemberStatus> members =
                found.sorted(Comparator.comparing(MemberStatus::label)).toList();
        Certificates certificates = new Certificates();
        List<ClusterStatus.Alarm> alarms = new ArrayList<>();
        for (MemberStatus member : members) {
            answerOf(member.id()).ifPresent(probe -> {
                certificates.addMember(member.label(), probe);
                // A member that is behind may still hold an alarm that was disarmed.
                if (probe.state() == State.HEALTHY || members.stream().noneMatch(MemberStatus::commits)) {
                    alarms.addAll(probe.alarms());
                }
            });
        }
        if (config.secured()) certificates.addOwn(config.tls(), surveyor.console());
        return new ClusterStatus(
                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                clusterId(),
                !listed.isEmpty(),
                members,
                alarms.stream().distinct().toList(),
                certificates.all(),
                gaps(members));
    }

    private MemberStatus member(Member listed) {
        Optional<Probe> answer = answerOf(listed.getID());
        if (answer.isPresent()) return answer.orElseThrow().member(listed.getName(), listed.getPeerURLsList());
        String url = clientUrls(listed).stream().findFirst().orElse("");
        Probe probe = probes.get(address(url));
        String error = probe == null ? "" : probe.memberId() == 0 ? probe.error() : stranger(probe);
        State state = listed.getName().isEmpty() ? State.UNSTARTED : State.UNREACHABLE;
        return new MemberStatus(
                listed.getID(),
                StandbyNames.given(listed.getName()),
                MemberStatus.Role.of(listed.getIsLearner(), StandbyNames.isMarked(listed.getName())),
                listed.getPeerURLsList(),
                url,
                state,
                error,
                null,
                null,
                null);
    }

    private static String stranger(Probe probe) {
        return "member " + Long.toHexString(probe.memberId())
                + (probe.clusterId() == 0 ? "" : " of cluster " + Long.toHexString(probe.clusterId()))
                + " answers there";
    }

    /** What is wrong with the given endpoints, as far as the members do not show it. */
    private List<HealthFinding> gaps(List<MemberStatus> members) {
        List<HealthFinding> gaps = new ArrayList<>();
        for (Probe probe : given) {
            if (probe.memberId() == 0) {
                if (members.stream().anyMatch(each -> address(each.endpoint()).equals(address(probe.endpoint())))) {
                    continue;
                }
                ClusterHealth verdict = members.isEmpty() ? ClusterHealth.UNKNOWN : ClusterHealth.DEGRADED;
                gaps.add(new HealthFinding(
                        verdict, "endpoint", "no status from " + probe.endpoint() + ": " + probe.error()));
            } else if (answered().noneMatch(probe::equals)
                    || members.stream().noneMatch(each -> each.id() == probe.memberId())) {
                gaps.add(foreign(probe, members));
            }
        }
        if (members.isEmpty() && given.stream().anyMatch(Probe::isMute)) gaps.add(unstarted());
        if (listed().isEmpty() && !members.isEmpty()) {
            boolean learners = members.stream().allMatch(MemberStatus::learner);
            gaps.add(new HealthFinding(
                    ClusterHealth.UNKNOWN,
                    "endpoint",
                    "the member list is unknown, so only the given endpoints are shown"
                            + (learners ? ". Add a voter to --endpoints" : "")));
        }
        if (told().isEmpty() && !remembered.isEmpty() && listed().equals(remembered)) {
            gaps.add(new HealthFinding(ClusterHealth.HEALTHY, "endpoint", "the members are those of an earlier look"));
        }
        return gaps;
    }

    /**
     * Reports an endpoint of another cluster. If both clusters list the same peer URL and both commit, one cluster has
     * split. Otherwise the endpoint is probably mistyped.
     */
    private HealthFinding foreign(Probe probe, List<MemberStatus> members) {
        String text = probe.endpoint() + " is not of this cluster: " + stranger(probe);
        if (!probe.membersOfStandby().isEmpty()) {
            return new HealthFinding(
                    ClusterHealth.UNKNOWN,
                    "endpoint",
                    probe.endpoint()
                            + " is a standby that this cluster does not list, as after a restore. It may have newer"
                            + " writes. To use it here, set its data aside and run binnacle member add-standby");
        }
        boolean related = probe.members().stream()
                .anyMatch(theirs -> members.stream()
                        .anyMatch(ours -> !Collections.disjoint(ours.peerUrls(), theirs.getPeerURLsList())));
        boolean split =
                related && probe.state() == State.HEALTHY && members.stream().anyMatch(MemberStatus::commits);
        return split
                ? new HealthFinding(
                        ClusterHealth.CRITICAL, "leaders", text + ". Both take writes: stop the one that is not wanted")
                : new HealthFinding(ClusterHealth.UNKNOWN, "endpoint", text + ". Check --endpoints");
    }

    /** Reports ports that accept and never answer. A single one may merely be cut off, so it is not critical. */
    private HealthFinding unstarted() {
        String mute = given.stream().filter(Probe::isMute).map(Probe::endpoint).collect(Collectors.joining(", "));
        return new HealthFinding(
                given.size() > 1 ? ClusterHealth.CRITICAL : ClusterHealth.UNKNOWN,
                "quorum",
                "connections to " + mute
                        + " open, but get no answer. A member does that from its start until it finds a quorum. Bring"
                        + " back a majority of the voters. Only if they are lost for good, recover from a survivor's"
                        + " directory",
                "binnacle recover --data-dir=DIRECTORY");
    }
}
