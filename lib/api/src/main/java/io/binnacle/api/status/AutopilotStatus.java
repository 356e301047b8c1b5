package io.binnacle.api.status;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;

/**
 * What a member's autopilot may do, has done and sees. As JSON it is the member's page {@value #PATH}; fields may be
 * added, but never changed.
 *
 * @param mode {@code off}, {@code self} or {@code full}
 * @param actions the last ones since the member started, oldest first
 */
public record AutopilotStatus(String mode, Duration patience, List<Taken> actions, Space space) {

    /** Where a member serves it. */
    public static final String PATH = "/autopilot";

    /**
     * An action that was taken.
     *
     * @param time by the member's clock
     * @param reason for people, so its words may change
     */
    public record Taken(Instant time, String action, String reason) {}

    public AutopilotStatus {
        actions = List.copyOf(actions);
    }

    public JsonWriter write(JsonWriter json) {
        json.open('{').field("mode", mode).field("patienceSeconds", patience.toSeconds());
        json.name("actions").open('[');
        for (Taken each : actions) {
            json.open('{')
                    .field("time", each.time())
                    .field("action", each.action())
                    .field("reason", each.reason())
                    .close('}');
        }
        json.close(']')
                .field("liveBytes", space.liveBytes())
                .field("growthBytesPerHour", space.growthBytesPerHour())
                .field("trendSeconds", space.trend().toSeconds());
        json.name("prefixes").open('[');
        for (Space.Prefix each : space.prefixes()) {
            json.open('{')
                    .field("name", each.name())
                    .field("keys", each.keys())
                    .field("bytes", each.bytes())
                    .field("limitBytes", each.limitBytes() == 0 ? null : each.limitBytes())
                    .field("refused", each.refused())
                    .close('}');
        }
        return json.close(']').close('}');
    }

    /**
     * Reads what {@link #write} wrote.
     *
     * @throws BadJson if the text is something else
     */
    public static AutopilotStatus parse(String text) throws BadJson {
        Json json = Json.parse(Bytes.utf8(text));
        if (json.get("mode").kind() != Json.Kind.STRING) throw new BadJson("not the status of an autopilot");
        List<Taken> actions = new ArrayList<>();
        for (Json each : json.get("actions").elements()) {
            actions.add(new Taken(
                    time(each), each.get("action").text(), each.get("reason").text()));
        }
        Space space = new Space(
                json.wholeOrZero("liveBytes"),
                json.wholeOrZero("growthBytesPerHour"),
                Duration.ofSeconds(json.wholeOrZero("trendSeconds")),
                json.get("prefixes").elements().stream()
                        .map(AutopilotStatus::prefix)
                        .toList());
        return new AutopilotStatus(
                json.get("mode").text(), Duration.ofSeconds(json.wholeOrZero("patienceSeconds")), actions, space);
    }

    private static Space.Prefix prefix(Json json) {
        return new Space.Prefix(
                json.get("name").text(),
                json.wholeOrZero("keys"),
                json.wholeOrZero("bytes"),
                json.wholeOrZero("limitBytes"),
                json.get("refused").isTrue());
    }

    private static Instant time(Json json) throws BadJson {
        try {
            return Instant.parse(json.get("time").text());
        } catch (DateTimeParseException wrong) {
            throw new BadJson("an action has no valid time");
        }
    }
}
