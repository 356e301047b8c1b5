package io.binnacle.prove.transcript;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.binnacle.prove.wire.Outcome;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * Writes a server's answers into the steps of a scenario that is being recorded, just before each step is compared. In
 * a replay it does nothing.
 */
record Blanks(boolean recording, Variables variables) {

    void fill(JsonNode step, String field, JsonNode answer) {
        if (recording) ((ObjectNode) step).set(field, variables.named(answer));
    }

    void fillError(JsonNode step, Outcome outcome) {
        if (recording && outcome instanceof Outcome.End end && end.code() != 0) {
            ((ObjectNode) step).putObject("error").put("code", end.code()).put("message", cut(step, end.message()));
        }
    }

    /** An error's text, without the words of a Go library where the step says how many parts come before them. */
    static String cut(JsonNode step, String message) {
        if (!step.has("message_parts")) return message;
        return Arrays.stream(message.split(": ", -1))
                .limit(step.path("message_parts").asInt())
                .collect(Collectors.joining(": ", "", ": *"));
    }
}
