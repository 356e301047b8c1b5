package io.binnacle.archive.catalog;

import io.binnacle.archive.format.Sha256;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Ledger;
import io.binnacle.archive.journal.Tip;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a journal owns: whose it is, what it keeps and how it is encrypted. Immutable. A change gives
 * another profile, which counts once its {@link #facts} are in the journal.
 */
public final class Profile {
    /** The profile of an archive without a journal. */
    public static final Profile NONE = new Profile(Fact.Configured.NONE, Map.of(), null);

    private static final String MEMBERS = "members";
    private static final String KEY = "key";
    private static final String BASES = "bases";
    private static final String DELTAS = "deltas";
    private static final String WINDOW = "window";
    private static final String OLD_TIMELINES = "old-timelines";
    private static final String INHERITED = "inherited";
    private static final String STRANGER = "stranger";
    private static final String ACCEPTED = "accepted";
    private static final String CONFIRMED = "confirmed";
    private static final String PLACE = "place";
    private static final String PEERS = "peers";
    private static final String CONSENT = "consent";
    private static final String BRANCH = "branch";
    private static final String SETTLED = "settled";
    private static final String RESERVED = "reserved";
    private static final String RESERVED_FOR = "reserved-for";
    private static final String FORK = "fork";
    private static final String ALONE = "alone";
    private static final String FINAL = "final";
    private static final String REFUSED = "refused";
    private static final String NO_KEY = "none";

    /** All settings share one text of 2,000 characters. */
    private static final int LISTED_MAX = 16;

    /** A refused cluster that has not asked again while the timeline grew by this much is taken to be gone. */
    private static final long PRESENCE_SECONDS = 600;

    private static final Pattern REFUSAL = Pattern.compile("([0-9a-f]{1,16})/(\\d{1,12})");

    private final Fact.Configured recorded;
    private final Map<String, String> values;
    private final @Nullable Tip tip;

    private Profile(Fact.Configured recorded, Map<String, String> values, @Nullable Tip tip) {
        this.recorded = recorded;
        this.values = values;
        this.tip = tip;
    }

    public static Profile of(Ledger ledger) {
        return of(ledger.configured(), ledger.tip());
    }

    static Profile of(Fact.Configured recorded, @Nullable Tip tip) {
        long newest = tip == null ? 0 : tip.timeline();
        return new Profile(recorded, recorded.values(), tip)
                .forgettingAbove(ACCEPTED, newest)
                .forgettingAbove(CONFIRMED, newest);
    }

    /** Settings can outlive the records of their timelines, whose numbers are then given to new ones. */
    private Profile forgettingAbove(String name, long timelineMax) {
        return number(name) > timelineMax ? with(name, 0) : this;
    }

    /** The cluster of the newest timeline; 0 if unknown. */
    public long clusterId() {
        return tip == null ? 0 : tip.clusterId();
    }

    /** How many voting members that cluster had when a writer last looked; 0 if unknown. */
    public int members() {
        return (int) number(MEMBERS);
    }

    /** With this many members; 0 for unknown. */
    public Profile withMembers(int members) {
        return with(MEMBERS, members);
    }

    /** Whether new objects must be encrypted. */
    public boolean encrypted() {
        return keyId() != null;
    }

    /** The key that a writer must have; empty if any will do, and null if none is needed. */
    public @Nullable String keyId() {
        String stated = values.get(KEY);
        if (stated != null) return stated.equals(NO_KEY) ? null : stated;
        if (tip == null) return null;
        return Stream.of(tip.base(), tip.delta())
                .filter(Objects::nonNull)
                .max(Item.BY_REVISION)
                .filter(item -> item.name().encrypted())
                .map(Item::keyId)
                .orElse(null);
    }

    /** With the key of a new object, or null for none. */
    public Profile withKey(@Nullable String keyId) {
        return keyId == null && !encrypted() ? this : with(KEY, keyId == null ? NO_KEY : keyId);
    }

    /** What to keep; null if no rules are recorded, or none that this release can read. */
    public @Nullable Retention retention() {
        Retention.Policy policy = Retention.Policy.parse(text(BASES));
        if (policy == null) return null;
        try {
            return new Retention(policy, duration(DELTAS), duration(WINDOW), duration(OLD_TIMELINES));
        } catch (DateTimeParseException unreadable) {
            return null;
        }
    }

    public Profile withRetention(Retention retention) {
        return with(BASES, retention.policy().encoded())
                .with(DELTAS, retention.deltas().toString())
                .with(WINDOW, retention.window().toString())
                .with(OLD_TIMELINES, retention.oldTimelines().toString());
    }

    /**
     * Objects up to this Unix time are <em>inherited</em>: they predate the recorded retention, so pruning spares them.
     * 0 if there are none.
     */
    public long inheritedSeconds() {
        return number(INHERITED);
    }

    /** With the inherited objects under the recorded rules. */
    public Profile withoutInherited() {
        return with(INHERITED, 0);
    }

    /** If the archive has recorded no settings yet, marks everything that it holds as inherited. */
    public Profile inheriting(Instant now) {
        if (recorded.serial() > 0) return this;
        long newest = tip == null
                ? 0
                : Stream.of(tip.base(), tip.delta())
                        .filter(Objects::nonNull)
                        .mapToLong(item -> item.name().seconds())
                        .reduce(0, Math::max);
        return with(INHERITED, Math.max(newest, now.getEpochSecond()));
    }

    /** With the rules of the archive that this one is a new copy of. */
    public Profile keepingLike(Profile source, Instant now) {
        Retention retention = source.retention();
        Profile kept = with(INHERITED, source.inheriting(now).inheritedSeconds());
        return retention == null ? kept : kept.withRetention(retention);
    }

    /** The first timeline that an unrelated cluster began after the last accepted one; 0 if there is none. */
    public long stranger() {
        return number(STRANGER);
    }

    /** The last timeline that an operator accepted or a restore explains. */
    public long accepted() {
        return number(ACCEPTED);
    }

    /** Records that a timeline is known to be meant. */
    public Profile accepting(long timeline) {
        return with(ACCEPTED, Math.max(timeline, accepted())).with(STRANGER, 0);
    }

    /** The last timeline of the trunk that an operator chose. The cluster of an earlier one raises no doubt. */
    public long confirmed() {
        return number(CONFIRMED);
    }

    /** An operator's choice has passed over the other timelines up to this one. */
    public long settled() {
        return number(SETTLED);
    }

    /** The branch that an operator chose, until its cluster has moved to the trunk; 0 if there is none. */
    public long acceptedBranch() {
        return number(BRANCH);
    }

    public @Nullable Consent consent() {
        return Consent.parse(text(CONSENT));
    }

    public Profile withConsent(Consent consent) {
        return with(CONSENT, consent.encoded());
    }

    /** With an operator's choice of a branch's newest timeline, over all others up to {@code lastNumber}. */
    public Profile choosing(long branch, long timeline, long cluster, long lastNumber) {
        Profile chosen = withConsent(new Consent(cluster, null))
                .with(BRANCH, branch)
                .with(SETTLED, lastNumber)
                .with(REFUSED, "");
        return branch == 0 ? chosen.accepting(timeline).with(CONFIRMED, timeline) : chosen;
    }

    /** The last number that the trunk has set aside for a timeline in a branch. */
    public long lastReserved() {
        return number(RESERVED);
    }

    public boolean isReservedFor(long cluster) {
        return text(RESERVED_FOR).equals(Long.toHexString(cluster));
    }

    public Profile reserving(long timeline, long cluster) {
        return with(RESERVED, timeline).with(RESERVED_FOR, Long.toHexString(cluster));
    }

    /**
     * Where the main timeline ended when this branch's cluster was first backed up. Revision 0 says that the cluster is
     * the one of that timeline, which has come back. Null if only an operator can settle the branch.
     */
    @Nullable
    Position fork() {
        return Position.parse(text(FORK));
    }

    public Profile forking(@Nullable Position fork) {
        return Objects.equals(fork, fork())
                ? this
                : with(FORK, fork == null ? "" : fork.encoded()).with(ALONE, 0);
    }

    /** Whether {@link Lineage#runsAlone} has ever held since that fork. */
    public boolean ranAlone() {
        return number(ALONE) != 0;
    }

    public Profile runningAlone() {
        return with(ALONE, 1);
    }

    /** Where a final base was, whose copy does not show that in its name. */
    @Nullable
    Position finalPosition() {
        return Position.parse(text(FINAL));
    }

    /** With all that tells how a branch stands to the others, for its copy with the same numbers. */
    public Profile mirroring(Branch source) {
        Profile theirs = source.profile();
        Profile mirror = this;
        for (String name : List.of(CONSENT, BRANCH, SETTLED, CONFIRMED, FORK, ALONE, FINAL, PLACE, PEERS)) {
            if (!theirs.text(name).isEmpty() || name.equals(BRANCH) || name.equals(FORK))
                mirror = mirror.with(name, theirs.text(name));
        }
        if (theirs.stranger() > 0) mirror = mirror.with(STRANGER, theirs.stranger());
        Timeline head = source.head();
        return head != null && head.isFinal()
                ? mirror.with(FINAL, Position.endOf(head).encoded())
                : mirror;
    }

    /** Stands for where the newest timeline's last writer found the cluster; empty if unknown. */
    public String place() {
        return text(PLACE);
    }

    /** True also if the members are not known. */
    boolean mayHaveMember(String peerUrl) {
        return text(PEERS).isEmpty() || List.of(text(PEERS).split(",", -1)).contains(abridged(peerUrl));
    }

    public Profile withWriter(String place, List<String> peerUrls) {
        return with(PLACE, place)
                .with(PEERS, joined(peerUrls.stream().map(Profile::abridged).sorted()));
    }

    private static String abridged(String url) {
        return HexFormat.of().formatHex(Sha256.digest().digest(url.getBytes(StandardCharsets.UTF_8)), 0, Long.BYTES);
    }

    private static String joined(Stream<String> words) {
        return words.limit(LISTED_MAX).collect(Collectors.joining(","));
    }

    /** The clusters that are refused and keep asking. */
    public List<Long> refused() {
        return refusedWithin(PRESENCE_SECONDS);
    }

    /** Refusals are dated by the timeline, so that no two clocks are compared. */
    private List<Long> refusedWithin(long seconds) {
        return REFUSAL.matcher(text(REFUSED))
                .results()
                .filter(one ->
                        tip != null && Math.abs(tip.time().getEpochSecond() - Long.parseLong(one.group(2))) < seconds)
                .map(one -> Long.parseUnsignedLong(one.group(1), 16))
                .toList();
    }

    /** Keeps a recent refusal as it is, so that a writer's retries do not fill the journal. */
    public Profile refusing(long cluster) {
        if (tip == null || refusedWithin(PRESENCE_SECONDS / 3).contains(cluster)) return this;
        String name = Long.toHexString(cluster) + "/";
        Stream<String> others =
                REFUSAL.matcher(text(REFUSED)).results().map(one -> one.group()).filter(one -> !one.startsWith(name));
        return with(REFUSED, joined(Stream.concat(Stream.of(name + tip.time().getEpochSecond()), others)));
    }

    /**
     * With a new timeline.
     *
     * @param foreign whether it is another cluster's than the one before, or starts below its end
     * @param vouched whether it is known to be meant, as after a restore
     */
    public Profile beginning(long timeline, boolean foreign, boolean vouched) {
        Profile begun =
                withMembers(0).withWriter("", List.of()).with(REFUSED, "").forgettingAbove(STRANGER, timeline - 1);
        if (vouched) return begun.accepting(timeline);
        return foreign && begun.stranger() == 0 ? begun.with(STRANGER, timeline) : begun;
    }

    /** The facts to append for this profile; none if the journal has it already. */
    public List<Fact> facts() {
        boolean known = recorded.serial() > 0 && values.equals(recorded.values());
        return known ? List.of() : List.of(new Fact.Configured(recorded.serial() + 1, values));
    }

    private String text(String name) {
        return values.getOrDefault(name, "");
    }

    private Duration duration(String name) {
        return Duration.parse(text(name));
    }

    private long number(String name) {
        String text = text(name);
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    private Profile with(String name, long number) {
        return with(name, number == 0 ? "" : Long.toString(number));
    }

    private Profile with(String name, String value) {
        Map<String, String> changed = new HashMap<>(values);
        changed.compute(name, (key, old) -> value.isEmpty() ? null : value);
        return new Profile(recorded, Map.copyOf(changed), tip);
    }
}
