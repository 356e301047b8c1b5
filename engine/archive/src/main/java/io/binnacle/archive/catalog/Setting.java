package io.binnacle.archive.catalog;

import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One setting of a journal, its type and its stored form, as docs/formats/backup.md lists them. Empty is absent. */
public record Setting<T>(String name, Function<String, T> parse, Function<T, String> print) {
    public static final Setting<Long> MEMBERS = number("members");
    public static final Setting<Long> INHERITED_SECONDS = number("inherited");
    static final Setting<String> KEY = text("key");
    static final List<Setting<String>> RETENTION =
            List.of(text("bases"), text("deltas"), text("window"), text("old-timelines"));
    /** The first timeline that an unrelated cluster began after the accepted one. */
    public static final Setting<Long> STRANGER = number("stranger");
    /** The last timeline that a person accepted or a restore explains. */
    public static final Setting<Long> ACCEPTED = number("accepted");

    // The rest count in the trunk only. A ruling chooses a timeline and its branch, and settles all up to a number.
    public static final Setting<Long> CHOSEN = number("confirmed");
    public static final Setting<Long> CHOSEN_BRANCH = number("branch");
    public static final Setting<Long> SETTLED = number("settled");
    /** A cluster that a person accepted before it had a timeline, and the next timeline's number then. */
    public static final Setting<Claim> APPROVAL = new Setting<>("consent", Claim::parse, Claim::print);
    /** A cluster whose member restored itself, and the main timeline then. */
    public static final Setting<Claim> HEIR = new Setting<>("heir", Claim::parse, Claim::print);
    /** The last number that was given to a branch. */
    public static final Setting<Long> RESERVED = number("reserved");

    public static final Setting<List<Long>> RESERVED_FOR = clusters("reserved-for");
    /** All clusters that were refused and not accepted since, newest first. */
    public static final Setting<List<Long>> REFUSED = clusters("refused");
    /** Those of them that nothing has answered. */
    public static final Setting<List<Long>> ASKING = clusters("asking");

    // What follows a slash in a stored claim or list has no meaning any more.
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
    private static final Pattern CLAIM = Pattern.compile("([0-9a-f]{1,16})@(\\d{1,18})(?:/\\d+)?");
    private static final Pattern CLUSTER = Pattern.compile("([0-9a-f]{1,16})(?:/\\d+)?");

    /** A cluster, and a timeline that its claim refers to. */
    public record Claim(long cluster, long timeline) {
        public static final Claim NONE = new Claim(0, 0);

        static Claim parse(String text) {
            Matcher parts = CLAIM.matcher(text);
            if (!parts.matches()) return NONE;
            return new Claim(Long.parseUnsignedLong(parts.group(1), 16), Long.parseLong(parts.group(2)));
        }

        String print() {
            return equals(NONE) ? "" : Long.toHexString(cluster) + "@" + timeline;
        }
    }

    private static Setting<String> text(String name) {
        return new Setting<>(name, text -> text, text -> text);
    }

    private static Setting<Long> number(String name) {
        Function<String, Long> parse = text -> NUMBER.matcher(text).matches() ? Long.parseLong(text) : 0;
        return new Setting<>(name, parse, number -> number == 0 ? "" : number.toString());
    }

    private static Setting<List<Long>> clusters(String name) {
        return new Setting<>(
                name,
                text -> CLUSTER.matcher(text)
                        .results()
                        .map(id -> Long.parseUnsignedLong(id.group(1), 16))
                        .toList(),
                ids -> ids.stream().map(Long::toHexString).collect(Collectors.joining(",")));
    }
}
