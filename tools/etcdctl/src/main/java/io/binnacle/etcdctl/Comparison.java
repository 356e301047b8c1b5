package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.Compare.CompareResult;
import io.binnacle.api.etcdserverpb.Compare.CompareTarget;
import io.binnacle.base.text.GoNumbers;
import io.binnacle.base.text.GoQuote;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Output;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One comparison in a transaction: {@code target("key") op "value"}. */
final class Comparison {
    private static final int CRASH_EXIT = 2;

    private static final String QUOTED = "(\"(?:[^\"\\\\]|\\\\.)*+\"|`[^`]*+`)";
    private static final String BLANK = "\\p{javaWhitespace}";

    /** What follows the target's parenthesis: the key, the operator and the value, as far as they are there. */
    private static final Pattern PARTS = Pattern.compile(
            BLANK + "*+" + QUOTED + "(?:\\)" + BLANK + "++([^" + BLANK + "]*+)" + BLANK + "*+" + QUOTED + "?)?",
            Pattern.DOTALL);

    private final String line;
    private String key = "";
    private String operator = "";
    private String value = "";

    private Comparison(String line) {
        this.line = line;
    }

    static Compare parse(String line, Output err) throws CommandFailure {
        return new Comparison(line).parse(err);
    }

    private Compare parse(Output err) throws CommandFailure {
        int paren = line.indexOf('(');
        if (paren < 0) throw invalid("malformed comparison: " + line);
        String target = line.substring(0, paren);
        if (!scan(line.substring(paren + 1))) {
            throw invalid("malformed comparison: " + line + "; got " + target + "(" + GoQuote.quote(key) + ") "
                    + operator + " " + GoQuote.quote(value));
        }
        Compare.Builder compare = Compare.newBuilder().setKey(KeyRanges.bytes(key));
        switch (target) {
            case "ver", "version" -> compare.setTarget(CompareTarget.VERSION).setVersion(number(10));
            case "c", "create" -> compare.setTarget(CompareTarget.CREATE).setCreateRevision(number(10));
            case "m", "mod" -> compare.setTarget(CompareTarget.MOD).setModRevision(number(10));
            case "val", "value" -> compare.setTarget(CompareTarget.VALUE).setValue(KeyRanges.bytes(value));
            case "lease" -> compare.setTarget(CompareTarget.LEASE).setLease(number(16));
            default -> throw invalid("malformed comparison: " + line + " (unknown target " + target + ")");
        }
        return compare.setResult(
                        switch (operator) {
                            case "=" -> CompareResult.EQUAL;
                            case "!=" -> CompareResult.NOT_EQUAL;
                            case ">" -> CompareResult.GREATER;
                            case "<" -> CompareResult.LESS;
                            default -> throw crash(err, "Unknown result op");
                        })
                .build();
    }

    private static CommandFailure crash(Output err, String what) {
        err.line("panic: " + what);
        return CommandFailure.silent(CRASH_EXIT);
    }

    /**
     * Parses as much of the key, operator and value as possible, and returns whether all three were found. Trailing
     * text is ignored.
     */
    private boolean scan(String text) {
        Matcher parts = PARTS.matcher(text);
        String unquoted = parts.lookingAt() ? InputWords.unquote(parts.group(1)) : null;
        if (unquoted == null) return false;
        key = unquoted;
        operator = Objects.requireNonNullElse(parts.group(2), "");
        unquoted = parts.group(3) == null ? null : InputWords.unquote(parts.group(3));
        if (unquoted == null) return false;
        value = unquoted;
        return true;
    }

    private long number(int radix) throws CommandFailure {
        try {
            return GoNumbers.parseInt(value, radix);
        } catch (GoNumbers.Malformed e) {
            throw invalid("invalid txn compare request: " + line);
        }
    }

    private static CommandFailure invalid(String message) {
        return CommandFailure.of(Exits.INVALID_INPUT, message);
    }
}
