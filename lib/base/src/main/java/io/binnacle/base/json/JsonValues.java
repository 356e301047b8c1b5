package io.binnacle.base.json;

import io.binnacle.base.Bytes;
import io.binnacle.base.text.GoQuote;
import java.util.Arrays;

/**
 * Splits chunked input into JSON values in a single pass. Errors are visible to clients and use the messages of Go's
 * decoder. Confined to one event loop.
 */
public final class JsonValues {

    /** The nesting limit of Go's decoder. */
    static final int DEPTH_MAX = 10_000;
    /** The error for a value truncated by the end of input. */
    static final String CUT_SHORT = "unexpected EOF";

    /** The result of scanning for the next value. */
    public sealed interface Next {}

    /** A complete value, without surrounding whitespace. */
    public record Value(Bytes json) implements Next {}

    /** More bytes are needed. */
    public record Unfinished() implements Next {}

    /** The input ended between values. */
    public record End() implements Next {}

    /** Invalid JSON. No further values follow. */
    public record Broken(String reason) implements Next {}

    /** A value exceeded the size limit. No further values follow. */
    public record TooLong(int bytes) implements Next {}

    private static final Next UNFINISHED = new Unfinished();
    private static final Next END = new End();

    /** The scanner state, which determines the bytes allowed next. */
    private enum State {
        VALUE,
        VALUE_OR_CLOSE,
        KEY,
        KEY_OR_CLOSE,
        AFTER,
        STRING,
        ESCAPE,
        HEX,
        MINUS,
        ZERO,
        DIGITS,
        POINT,
        FRACTION,
        EXPONENT,
        EXPONENT_SIGN,
        EXPONENT_DIGITS,
        LITERAL
    }

    /** The result of scanning one byte. */
    private enum Step {
        TAKEN,
        ENDS_VALUE,
        NEXT_VALUES,
        WRONG
    }

    /** The states of an open object or array. */
    private static final byte OBJECT_KEY = 1;

    private static final byte OBJECT_VALUE = 2;
    private static final byte ARRAY = 3;

    private final int bytesMax;
    private byte[] buffer = new byte[0];
    private int start; // start of the current value
    private int at; // next byte to scan
    private int end;
    private boolean ended;
    private Next last = UNFINISHED; // Broken and TooLong are permanent
    private State state = State.VALUE;
    private byte[] open = new byte[16];
    private int depth;
    private String literal = "";
    private int matched; // literal characters or hex digits matched
    private String context = ""; // error context of the invalid byte

    /** Takes the maximum size of a value. */
    public JsonValues(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Appends the next chunk of input. */
    public void feed(Bytes piece) {
        if (end + piece.length() > buffer.length) {
            int kept = end - start;
            moveTo(
                    kept + piece.length() <= buffer.length
                            ? buffer
                            : new byte[Math.max(2 * kept, kept + piece.length())]);
        }
        piece.copyTo(buffer, end);
        end += piece.length();
    }

    private void moveTo(byte[] target) {
        System.arraycopy(buffer, start, target, 0, end - start);
        buffer = target;
        at -= start;
        end -= start;
        start = 0;
    }

    /** Lets go of a buffer that has grown for values that were taken. */
    public void shrink() {
        if (end - start < buffer.length / 2) moveTo(new byte[end - start]);
    }

    /** The size of the input buffer. */
    public int heldBytes() {
        return buffer.length;
    }

    /** Frees the input buffer. No further values follow. */
    public void discard() {
        buffer = new byte[0];
        start = 0;
        at = 0;
        end = 0;
        last = END;
    }

    public void ended() {
        ended = true;
    }

    public Next next() {
        if (!(last instanceof Unfinished)) return last;
        while (at < end) {
            int c = buffer[at] & 0xff;
            if (at == start && isBlank(c)) {
                start = ++at;
                continue;
            }
            switch (step(c)) {
                case TAKEN -> at++;
                case ENDS_VALUE -> {
                    at++;
                    return cut();
                }
                case NEXT_VALUES -> {
                    return cut();
                }
                case WRONG -> {
                    last = new Broken("invalid character " + quoted(c) + " " + context);
                    return last;
                }
            }
            if (at - start > bytesMax) {
                last = new TooLong(end - start);
                return last;
            }
        }
        if (!ended) return UNFINISHED;
        if (at == start) return END;
        if (depth == 0 && mayEnd()) return cut();
        last = new Broken(CUT_SHORT);
        return last;
    }

    private Value cut() {
        Bytes json = Bytes.of(Arrays.copyOfRange(buffer, start, at));
        start = at;
        state = State.VALUE;
        return new Value(json);
    }

    private boolean mayEnd() {
        return switch (state) {
            case AFTER, ZERO, DIGITS, FRACTION, EXPONENT_DIGITS -> true;
            default -> false;
        };
    }

    static boolean isBlank(int c) {
        return c == ' ' || c == '\t' || c == '\r' || c == '\n';
    }

    private Step step(int c) {
        return switch (state) {
            case VALUE -> value(c);
            case VALUE_OR_CLOSE -> c == ']' ? after(c) : value(c);
            case KEY -> key(c);
            case KEY_OR_CLOSE -> {
                if (c != '}') yield key(c);
                open[depth - 1] = OBJECT_VALUE;
                yield after(c);
            }
            case AFTER -> after(c);
            case STRING -> string(c);
            case ESCAPE -> escape(c);
            case HEX -> hex(c);
            case MINUS -> c == '0' ? to(State.ZERO) : isDigit(c) ? to(State.DIGITS) : wrong("in numeric literal");
            case ZERO -> fractionOrEnd(c);
            case DIGITS -> isDigit(c) ? Step.TAKEN : fractionOrEnd(c);
            case POINT -> isDigit(c) ? to(State.FRACTION) : wrong("after decimal point in numeric literal");
            case FRACTION -> isDigit(c) ? Step.TAKEN : exponentOrEnd(c);
            case EXPONENT -> c == '+' || c == '-' ? to(State.EXPONENT_SIGN) : exponentDigit(c);
            case EXPONENT_SIGN -> exponentDigit(c);
            case EXPONENT_DIGITS -> isDigit(c) ? Step.TAKEN : after(c);
            case LITERAL -> literal(c);
        };
    }

    private Step to(State next) {
        state = next;
        return Step.TAKEN;
    }

    private Step wrong(String where) {
        context = where;
        return Step.WRONG;
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private Step value(int c) {
        if (isBlank(c)) return Step.TAKEN;
        return switch (c) {
            case '{' -> push(OBJECT_KEY, State.KEY_OR_CLOSE);
            case '[' -> push(ARRAY, State.VALUE_OR_CLOSE);
            case '"' -> to(State.STRING);
            case '-' -> to(State.MINUS);
            case '0' -> to(State.ZERO);
            case 't' -> begin("true");
            case 'f' -> begin("false");
            case 'n' -> begin("null");
            default -> isDigit(c) ? to(State.DIGITS) : wrong("looking for beginning of value");
        };
    }

    private Step push(byte what, State next) {
        if (depth == DEPTH_MAX) return wrong("exceeded max depth");
        if (depth == open.length) open = Arrays.copyOf(open, 2 * depth);
        open[depth++] = what;
        return to(next);
    }

    private Step begin(String word) {
        literal = word;
        matched = 1;
        return to(State.LITERAL);
    }

    private Step literal(int c) {
        if (c != literal.charAt(matched)) {
            return wrong("in literal " + literal + " (expecting " + quoted(literal.charAt(matched)) + ")");
        }
        return ++matched == literal.length() ? to(State.AFTER) : Step.TAKEN;
    }

    private Step key(int c) {
        if (isBlank(c)) return Step.TAKEN;
        return c == '"' ? to(State.STRING) : wrong("looking for beginning of object key string");
    }

    private Step string(int c) {
        if (c == '"') return to(State.AFTER);
        if (c == '\\') return to(State.ESCAPE);
        return c < 0x20 ? wrong("in string literal") : Step.TAKEN;
    }

    private Step escape(int c) {
        matched = 0;
        return switch (c) {
            case 'b', 'f', 'n', 'r', 't', '\\', '/', '"' -> to(State.STRING);
            case 'u' -> to(State.HEX);
            default -> wrong("in string escape code");
        };
    }

    private Step hex(int c) {
        if (Character.digit(c, 16) < 0) return wrong("in \\u hexadecimal character escape");
        return ++matched == 4 ? to(State.STRING) : Step.TAKEN;
    }

    private Step fractionOrEnd(int c) {
        return c == '.' ? to(State.POINT) : exponentOrEnd(c);
    }

    private Step exponentOrEnd(int c) {
        return c == 'e' || c == 'E' ? to(State.EXPONENT) : after(c);
    }

    private Step exponentDigit(int c) {
        return isDigit(c) ? to(State.EXPONENT_DIGITS) : wrong("in exponent of numeric literal");
    }

    /** Handles a byte after a value or key. */
    private Step after(int c) {
        if (depth == 0) return Step.NEXT_VALUES;
        if (isBlank(c)) return to(State.AFTER);
        byte what = open[depth - 1];
        if (what == OBJECT_KEY) {
            open[depth - 1] = OBJECT_VALUE;
            return c == ':' ? to(State.VALUE) : wrong("after object key");
        }
        if (c == ',' && what == OBJECT_VALUE) {
            open[depth - 1] = OBJECT_KEY;
            return to(State.KEY);
        }
        if (c == ',') return to(State.VALUE);
        if (c != (what == ARRAY ? ']' : '}')) {
            return wrong(what == ARRAY ? "after array element" : "after object key:value pair");
        }
        depth--;
        state = State.AFTER;
        return depth == 0 ? Step.ENDS_VALUE : Step.TAKEN;
    }

    /** Quotes a byte as Go does, treating it as a Latin-1 character. */
    static String quoted(int c) {
        if (c == '\'') return "'\\''";
        if (c == '"') return "'\"'";
        String text = GoQuote.quote(Character.toString(c));
        return "'" + text.substring(1, text.length() - 1) + "'";
    }
}
