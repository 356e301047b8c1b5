package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Tip;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A living cluster that wants to be backed up here, while the newest timeline is another's.
 *
 * @param name its id in hexadecimal, and after a hyphen what tells it from others with that id
 * @param sinceSeconds when it first asked, by its own writer's clock
 * @param sign the {@link Tip#sign} that it found
 * @param refusedSeconds the {@link Tip#time} at its last refusal, so that no two clocks are compared; 0 while it waits
 */
public record Rival(String name, long sinceSeconds, String sign, long refusedSeconds) {
    /** A rival that has not asked again while the timeline grew by this much is taken to be gone. */
    public static final Duration PRESENCE = Duration.ofMinutes(10);

    private static final Pattern ENCODED = Pattern.compile("([^/]+)/(\\d{1,12})/([^/]+)/(\\d{1,12})");

    /** One that asks for the first time. */
    public static Rival waiting(String name, long sinceSeconds, Tip tip) {
        return new Rival(name, sinceSeconds, tip.sign(), 0);
    }

    /** Keeps a recent refusal as it is, so that a writer's retries do not fill the journal. */
    public Rival refused(Tip tip) {
        return refusedWithin(PRESENCE.dividedBy(3), tip)
                ? this
                : new Rival(name, sinceSeconds, sign, tip.time().getEpochSecond());
    }

    boolean refusedWithin(Duration span, Tip tip) {
        return refusedSeconds != 0 && Math.abs(tip.time().getEpochSecond() - refusedSeconds) < span.toSeconds();
    }

    /** What is wrong, and what to do. */
    public String objection() {
        return "a second cluster (" + name.split("-", 2)[0] + ") is trying to back up here, and is refused; stop its"
                + " backup or give it another store. If it is the right one, its writer's log names the remedy";
    }

    String encoded() {
        return name + "/" + sinceSeconds + "/" + sign + "/" + refusedSeconds;
    }

    static @Nullable Rival parse(String text) {
        Matcher parts = ENCODED.matcher(text);
        if (!parts.matches()) return null;
        return new Rival(
                parts.group(1), Long.parseLong(parts.group(2)), parts.group(3), Long.parseLong(parts.group(4)));
    }
}
