package io.binnacle.member.membership;

import io.binnacle.base.Bytes;
import io.binnacle.io.Clock;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.MemberFiles;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.SemVer;
import io.binnacle.member.cluster.HttpRemoteCluster;
import io.binnacle.member.cluster.PeerCalls;
import io.binnacle.member.cluster.PeerGuard;
import io.binnacle.member.consensus.MemberSetup;
import io.binnacle.member.membership.Ruling.Word;
import io.binnacle.member.peer.PeerAnswer;
import io.binnacle.member.start.Loss;
import io.binnacle.member.start.Place;
import io.binnacle.member.start.RejoinFile;
import io.binnacle.member.start.Remedy;
import io.binnacle.member.start.StartError;
import io.binnacle.member.transport.RemoteCluster;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets a new id for a member that has lost its data. In each round it learns the voters from some peer, and asks one
 * after the other until the leader answers. It notes the removal on its disk before it asks for it, and touches the
 * remains only once it has its new place. Confined to the starting thread.
 */
public final class Rejoin {

    private static final Logger LOG = LoggerFactory.getLogger(Rejoin.class);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long SURVEY_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long REMINDER_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int URLS_MAX = 128;
    /** It gives up after this many rounds in which no leader answered, and some voter takes no petitions. */
    private static final int UNABLE_ROUNDS_MAX = 10;

    private final MemberSetup setup;
    private final Loss loss;
    private final Clock clock;
    private final PeerCalls calls;
    private final AddressProof proof;
    private final RejoinFile file;
    private final MemberFiles remains;
    private final List<String> urls = new ArrayList<>();
    /** The voters that are left in this round. The first is asked for as long as it leads. */
    private final ArrayDeque<Member> voters = new ArrayDeque<>();
    /** What those before them said, by name. */
    private final Map<String, String> excuses = new TreeMap<>();

    private long clusterId;
    private long replaces;
    private boolean resumes;
    private int surveys;
    private boolean unable;
    private int unableRounds;
    private long remindNanos;
    private @Nullable Place place;
    private volatile String obstacle = "it has only begun to ask";

    /**
     * Begins a rejoin, or resumes the one that is noted on the disk.
     *
     * @param proof what the caller serves on the peer port meanwhile
     * @throws IOException if the remains could not be put aside
     */
    public Rejoin(MemberSetup setup, Loss loss, Disk disk, Clock clock, PeerCalls calls, AddressProof proof)
            throws IOException {
        this.setup = setup;
        this.loss = loss;
        this.clock = clock;
        this.calls = calls;
        this.proof = proof;
        this.file = new RejoinFile(disk, setup);
        Path data = setup.storage().dataDir();
        Path wal = setup.log().walDir();
        this.remains = new MemberFiles(disk, data, wal.startsWith(data.resolve(DataLayout.MEMBER)) ? null : wal);
        remains.checkMovable();
        RejoinFile.Note note = file.read();
        this.replaces = note == null ? 0 : note.replaces();
        this.resumes = replaces != 0;
        this.clusterId = loss.clusterId();
        this.remindNanos = clock.nanoTime();
        learn(loss.peerUrls());
        LOG.atWarn()
                .addKeyValue("reason", loss.evidence())
                .log("this member cannot go on under its id; asking the cluster for a new one");
    }

    /** Blocks until the member has its new place. */
    public Place await() throws StartError, IOException, InterruptedException {
        BlockingQueue<PeerAnswer> responses = new ArrayBlockingQueue<>(1);
        while (place == null) {
            ask(responses::add);
            TimeUnit.NANOSECONDS.sleep(hear(responses.take()));
        }
        return place;
    }

    /** The new place, once the remains are aside; until then null. */
    public @Nullable Place place() {
        return place;
    }

    /** Sends the next request. Its response must go to {@link #hear}. */
    public void ask(Consumer<PeerAnswer> then) {
        Member voter = voters.peek();
        if (voter == null) {
            calls.call(List.of(surveyed()), "GET", "/members", Metadata.EMPTY, Bytes.EMPTY, SURVEY_NANOS, then);
            return;
        }
        Petition petition = new Petition.Replace(
                setup.attributes().name(), ownUrls(), SemVer.SERVER, loss.memberId(), replaces, resumes, proof.nonce());
        calls.call(
                voter.peerUrls(),
                "POST",
                PetitionRoute.PATH,
                PeerGuard.headers(clusterId),
                petition.toBytes(),
                2 * setup.timing().requestTimeoutNanos(),
                then);
    }

    private String surveyed() {
        return urls.get(Math.floorMod(surveys, urls.size()));
    }

    private List<String> ownUrls() {
        return setup.cluster().advertisePeerUrls();
    }

    /**
     * Takes a response, and returns how long to pause before the next request.
     *
     * @throws StartError if only an operator can bring this member back
     */
    public long hear(PeerAnswer response) throws StartError, IOException {
        Member voter = voters.peek();
        if (voter == null) return hearMembers(response);
        Answer answer = Answer.in(response);
        if (replaces != 0 && answer.acted()) resumes = true;
        if (replaces != 0 && !resumes) { // nothing was done, so a later removal is an operator's
            file.delete();
            replaces = 0;
        }
        Word word = answer.word();
        return switch (word.kind()) {
            case ELSEWHERE -> passOver(voter, word.reason(), Answer.isUnable(response));
            case WAIT -> {
                unableRounds = 0;
                yield pause(word.reason());
            }
            case READY -> {
                replaces = word.id();
                resumes = false;
                note();
                yield 0;
            }
            case GRANTED -> {
                note();
                putAside();
                place = new Place(word.id(), clusterId, List.of(), answer.members());
                yield 0;
            }
            case REFUSED -> throw refusal(word.reason());
        };
    }

    private long hearMembers(PeerAnswer response) {
        String url = surveyed();
        surveys++;
        RemoteCluster.Found found =
                response instanceof PeerAnswer.Answered answered ? HttpRemoteCluster.foundIn(url, answered) : null;
        if (found == null) return pause("no member answers at " + url);
        if (clusterId != 0 && found.clusterId() != clusterId) return pause(url + " is of another cluster");
        if (found.members().stream().noneMatch(this::mayLead)) return pause(url + " knows no other voter");
        clusterId = found.clusterId();
        for (Member member : found.members()) {
            learn(member.peerUrls());
            if (mayLead(member)) voters.add(member);
        }
        excuses.clear();
        unable = false;
        return 0;
    }

    private boolean mayLead(Member member) {
        return !member.learner() && Collections.disjoint(member.peerUrls(), ownUrls());
    }

    private void learn(List<String> more) {
        for (String url : more) {
            if (urls.size() < URLS_MAX && !urls.contains(url) && !ownUrls().contains(url)) urls.add(url);
        }
    }

    private long passOver(Member voter, String why, boolean takesNoPetitions) throws StartError {
        voters.remove();
        excuses.put(voter.name().isEmpty() ? Member.hex(voter.id()) : voter.name(), why);
        unable |= takesNoPetitions;
        if (!voters.isEmpty()) return 0;
        String reason = "no leader in mode full takes the request " + excuses;
        unableRounds = unable ? unableRounds + 1 : 0;
        if (unableRounds == UNABLE_ROUNDS_MAX) throw refusal(reason);
        return pause(reason);
    }

    /** What the process waits for. Thread-safe. */
    public String waitsFor() {
        return "it waits to rejoin the cluster: " + obstacle;
    }

    private long pause(String reason) {
        obstacle = reason;
        if (clock.nanoTime() - remindNanos >= 0) {
            remindNanos = clock.nanoTime() + REMINDER_NANOS;
            LOG.atWarn().addKeyValue("reason", reason).log("waiting to rejoin the cluster");
        }
        return PAUSE_NANOS;
    }

    private void note() throws StartError, IOException {
        file.write(new RejoinFile.Note(new Loss(clusterId, loss.memberId(), urls, loss.evidence()), replaces));
    }

    private void putAside() throws IOException {
        Path kept = remains.setAside(Instant.ofEpochMilli(clock.wallMillis()));
        if (kept == null) return;
        LOG.atWarn().addKeyValue("path", kept.toString()).log("put the old data aside; delete it when you like");
    }

    private StartError refusal(String why) {
        return new StartError(loss.evidence() + ". The autopilot cannot bring this member back: " + why + ". "
                + Remedy.replace(loss.memberId(), setup));
    }
}
