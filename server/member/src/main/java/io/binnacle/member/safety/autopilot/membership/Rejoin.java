package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.io.Clock;
import io.binnacle.io.Disk;
import io.binnacle.member.replication.cluster.HttpRemoteCluster;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.startup.Loss;
import io.binnacle.member.replication.startup.NewIdentity;
import io.binnacle.member.replication.startup.RejoinFile;
import io.binnacle.member.replication.startup.Remedy;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.replication.transport.DiallingPeer;
import io.binnacle.member.replication.transport.RemoteCluster;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.replication.transport.http.PeerRoutes;
import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Response;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.rpc.HttpHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets a new id for a member that has lost its data. Confined to the starting thread.
 *
 * <ol>
 *   <li>It learns the voters from any peer that it knows of or that calls it, and asks one after the other until the
 *       leader answers.
 *   <li>The leader finds its {@link AddressProof}, waits until the old id has been silent, and answers {@code READY}.
 *   <li>It notes the old id on its disk, so that it can go on after a crash, and asks for the removal.
 *   <li>The leader removes the old id, adds a learner, and answers {@code GRANTED}.
 *   <li>It moves its old data aside, and starts as that learner. The leader promotes it once it has caught up.
 * </ol>
 */
final class Rejoin extends Placement {

    private static final Logger LOG = LoggerFactory.getLogger(Rejoin.class);

    /** A peer lists the members from memory, so one that takes longer is passed over for the next address. */
    private static final long LOOKUP_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** Only a bound on what the peers' lists can add, far above the addresses of a real cluster. */
    private static final int URLS_MAX = 128;
    /**
     * It gives up after this many rounds in which no leader answered, and some voter takes no requests. One round would
     * not do, since none answers during an election either.
     */
    private static final int UNSUPPORTED_ROUNDS_MAX = 10;

    private final List<String> urls = new ArrayList<>();
    /** Who has called the peer port since the last request. One that does not fit calls again. */
    private final Queue<DiallingPeer> callers = new ArrayBlockingQueue<>(URLS_MAX);
    /** The voters that are left in this round. The first is asked for as long as it leads. */
    private final ArrayDeque<Member> voters = new ArrayDeque<>();
    /** Why each voter that was asked in this round could not help, by name. */
    private final Map<String, String> errors = new TreeMap<>();

    private OptionalLong clusterId;
    private OptionalLong replaces;
    private boolean resumes;
    private int lookups;
    /** How many more lookups may go unanswered before that becomes the reason to wait. */
    private long silentLookupsLeft;

    private boolean unsupported;
    private int unsupportedRounds;

    /** Begins a rejoin, or resumes the one that is noted on the disk. */
    Rejoin(MemberSetup setup, Loss loss, Disk disk, Clock clock, PeerCalls calls, AddressProof proof)
            throws IOException {
        super(setup, loss, disk, clock, calls, proof, "to rejoin the cluster");
        RejoinFile.Note note = file.read();
        this.replaces = note == null ? OptionalLong.empty() : note.replaces();
        this.resumes = replaces.isPresent();
        this.clusterId = loss.clusterId();
        learn(loss.peerUrls());
        LOG.atWarn()
                .addKeyValue("reason", loss.evidence())
                .log("this member cannot go on under its id; asking the cluster for a new one");
    }

    @Override
    public HttpHandler peerPort() {
        return exchange -> {
            DiallingPeer caller = PeerRoutes.caller(exchange.headers());
            if (caller != null) callers.offer(caller);
            proof.handle(exchange);
        };
    }

    @Override
    public void ask(Consumer<Step> next) {
        for (DiallingPeer caller = callers.poll(); caller != null; caller = callers.poll()) {
            if (clusterId.equals(OptionalLong.of(caller.clusterId()))) learn(caller.peerUrls());
        }
        Consumer<PeerAnswer> then = response -> next.accept(() -> onResponse(response));
        Member voter = voters.peek();
        if (voter == null) {
            askForMembers(List.of(lookupUrl()), LOOKUP_NANOS, then);
            return;
        }
        MembershipRequest request = new MembershipRequest.Replace(
                setup.attributes().name(), ownUrls(), SemVer.SERVER, loss.owner(), replaces, resumes, proof.nonce());
        request.send(
                calls,
                voter.peerUrls(),
                clusterId.orElseThrow(),
                2 * setup.timing().requestTimeoutNanos(),
                then);
    }

    private String lookupUrl() {
        return urls.get(Math.floorMod(lookups, urls.size()));
    }

    private List<String> ownUrls() {
        return setup.cluster().advertisePeerUrls();
    }

    private Duration onResponse(PeerAnswer response) throws StartError, IOException {
        Member voter = voters.peek();
        if (voter == null) return onMembers(response);
        MembershipResponse answer = MembershipResponse.in(response);
        if (replaces.isPresent() && answer.acted()) resumes = true;
        if (replaces.isPresent() && !resumes) { // nothing was done, so a later removal is an operator's
            file.delete();
            replaces = OptionalLong.empty();
        }
        Response decision = answer.decision();
        return switch (decision.kind()) {
            case ELSEWHERE -> skipVoter(voter, decision.reason(), MembershipResponse.isUnsupported(response));
            case WAIT -> {
                unsupportedRounds = 0;
                yield pause(decision.reason());
            }
            case READY -> {
                replaces = OptionalLong.of(decision.id());
                resumes = false;
                note();
                yield Duration.ZERO;
            }
            case GRANTED -> {
                note();
                oldData.giveUp(loss, false);
                end(new NewIdentity(decision.id(), clusterId.orElseThrow(), List.of(), answer.members()));
                yield Duration.ZERO;
            }
            case REFUSED -> throw refusal(decision.reason());
        };
    }

    private Duration onMembers(PeerAnswer response) {
        String url = lookupUrl();
        lookups++;
        RemoteCluster.Found found =
                response instanceof PeerAnswer.Answered answered ? HttpRemoteCluster.foundIn(url, answered) : null;
        if (found == null) {
            // One silent address, such as this member's former one, must not hide what the others have said.
            return --silentLookupsLeft > 0 ? pause() : pause("no member answers at " + url);
        }
        silentLookupsLeft = urls.size();
        if (clusterId.isPresent() && found.clusterId() != clusterId.getAsLong())
            return pause(url + " is of another cluster");
        if (found.members().stream().noneMatch(this::mayLead)) return pause(url + " knows no other voter");
        clusterId = OptionalLong.of(found.clusterId());
        for (Member member : found.members()) {
            learn(member.peerUrls());
            if (mayLead(member)) voters.add(member);
        }
        errors.clear();
        unsupported = false;
        return Duration.ZERO;
    }

    private boolean mayLead(Member member) {
        return !member.learner() && Collections.disjoint(member.peerUrls(), ownUrls());
    }

    private void learn(List<String> more) {
        for (String url : more) {
            if (urls.size() < URLS_MAX && !urls.contains(url) && !ownUrls().contains(url)) urls.add(url);
        }
    }

    private Duration skipVoter(Member voter, String why, boolean takesNoRequests) throws StartError {
        voters.remove();
        errors.put(voter.name().isEmpty() ? Member.hex(voter.id()) : voter.name(), why);
        unsupported |= takesNoRequests;
        if (!voters.isEmpty()) return Duration.ZERO;
        String reason = "no leader in mode full takes the request " + errors;
        unsupportedRounds = unsupported ? unsupportedRounds + 1 : 0;
        if (unsupportedRounds == UNSUPPORTED_ROUNDS_MAX) throw refusal(reason);
        return pause(reason);
    }

    private void note() throws StartError, IOException {
        file.write(new RejoinFile.Note(new Loss(clusterId, loss.owner(), urls, loss.evidence()), replaces));
    }

    private StartError refusal(String why) {
        return new StartError(loss.evidence() + ". The autopilot cannot bring this member back: " + why + ". "
                + Remedy.replace(loss.owner(), setup, oldData.exists()));
    }
}
