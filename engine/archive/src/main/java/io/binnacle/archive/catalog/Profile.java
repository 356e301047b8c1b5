package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Ledger;
import io.binnacle.archive.journal.Tip;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings that an archive owns: whose it is, what it keeps and how it is encrypted. Immutable. A change gives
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
    private static final String PERIOD = "period";
    private static final String INTERVAL = "interval";
    private static final String RIVALS = "rivals";
    private static final String NO_KEY = "none";
    /** All settings share one text of 2,000 characters. */
    private static final int RIVALS_MAX = 8;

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
        long acceptableMax = tip == null ? 0 : tip.timeline() + 1;
        return new Profile(recorded, recorded.values(), tip)
                .forgettingAbove(ACCEPTED, acceptableMax)
                .forgettingAbove(CONFIRMED, acceptableMax);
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
        Retention.Policy policy = Retention.Policy.parse(values.getOrDefault(BASES, ""));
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

    /** The last timeline that an operator accepted or a restore explains. Any cluster may begin one that is to come. */
    public long accepted() {
        return number(ACCEPTED);
    }

    /** Records that an operator has accepted a timeline. */
    public Profile accepting(long timeline) {
        Profile accepting = with(ACCEPTED, Math.max(timeline, accepted()));
        return tip != null && timeline <= tip.timeline() ? accepting.with(STRANGER, 0) : accepting;
    }

    /** The last timeline that an operator accepted, which no returning cluster can put in doubt. */
    public long confirmed() {
        return number(CONFIRMED);
    }

    /** Like {@link #accepting}, on an operator's own word. */
    public Profile confirming(long timeline) {
        return accepting(timeline).with(CONFIRMED, Math.max(timeline, confirmed()));
    }

    /** Records that a restored cluster began this timeline although its original lives. */
    public Profile disputing(long timeline) {
        return stranger() == 0 && confirmed() < timeline ? with(STRANGER, timeline) : this;
    }

    /** Stands for the machine and the endpoints of the newest timeline's last writer; empty if unknown. */
    public String place() {
        return values.getOrDefault(PLACE, "");
    }

    /** How often the last service was set to store something; zero if unknown. */
    public Duration period() {
        return Duration.ofSeconds(number(PERIOD));
    }

    /** How long the store had been left alone before the last single run; zero if a service came after it. */
    public Duration interval() {
        return Duration.ofSeconds(number(INTERVAL));
    }

    public Profile withWriter(String place, Duration period, Duration interval) {
        return with(PLACE, place).with(PERIOD, period.toSeconds()).with(INTERVAL, Math.max(0, interval.toSeconds()));
    }

    public @Nullable Rival rival(String name) {
        return rivals().filter(one -> one.name().equals(name)).findFirst().orElse(null);
    }

    /** The rivals that are refused and keep asking. */
    public List<Rival> presentRivals() {
        return rivals().filter(one -> tip != null && one.refusedWithin(Rival.PRESENCE, tip))
                .toList();
    }

    /** With news of a rival. Those that were not heard of for longest make room. */
    public Profile withRival(Rival rival) {
        if (rival.equals(rival(rival.name()))) return this;
        Stream<Rival> others = rivals().filter(one -> !one.name().equals(rival.name()));
        return with(
                RIVALS,
                Stream.concat(Stream.of(rival), others)
                        .limit(RIVALS_MAX)
                        .map(Rival::encoded)
                        .collect(Collectors.joining(",")));
    }

    private Stream<Rival> rivals() {
        return Stream.of(values.getOrDefault(RIVALS, "").split(",", -1))
                .map(Rival::parse)
                .filter(Objects::nonNull);
    }

    /**
     * With a new timeline.
     *
     * @param foreign whether it is another cluster's than the one before, or starts below its end
     * @param vouched whether it is known to be meant, as after a restore
     */
    public Profile beginning(long timeline, boolean foreign, boolean vouched) {
        Profile begun = withMembers(0).with(PLACE, "").with(RIVALS, "").forgettingAbove(STRANGER, timeline - 1);
        if (vouched || accepted() >= timeline) {
            return begun.with(STRANGER, 0).with(ACCEPTED, Math.max(timeline, accepted()));
        }
        return foreign && begun.stranger() == 0 ? begun.with(STRANGER, timeline) : begun;
    }

    /** The facts to append for this profile; none if the journal has it already. */
    public List<Fact> facts() {
        boolean known = recorded.serial() > 0 && values.equals(recorded.values());
        return known ? List.of() : List.of(new Fact.Configured(recorded.serial() + 1, values));
    }

    private Duration duration(String name) {
        return Duration.parse(values.getOrDefault(name, ""));
    }

    private long number(String name) {
        String text = values.getOrDefault(name, "");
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
