package io.binnacle.kubernetes;

/**
 * The order of keys in kubectl's YAML: {@code a2} before {@code a10}, and letters after everything else. It is not
 * transitive ({@code a2}, {@code a12}, {@code a1b}), so kubectl prints such keys in no fixed order either.
 */
final class NaturalOrder {
    private NaturalOrder() {}

    static int compare(String left, String right) {
        int common = Math.min(left.length(), right.length());
        int at = 0;
        while (at < common && left.charAt(at) == right.charAt(at)) at++;
        if (at == common) return Integer.compare(left.length(), right.length());
        boolean leftLetter = Character.isLetter(left.charAt(at));
        int order = Boolean.compare(leftLetter, Character.isLetter(right.charAt(at)));
        if (order == 0 && !leftLetter) order = byNumber(left, right, at);
        return order != 0 ? order : Character.compare(left.charAt(at), right.charAt(at));
    }

    /** Compares the whole runs of digits in which the keys first differ: by value, then by length. */
    private static int byNumber(String left, String right, int differ) {
        int start = differ;
        while (start > 0 && Character.isDigit(left.charAt(start - 1))) start--;
        int leftEnd = end(left, differ);
        int rightEnd = end(right, differ);
        int order = Long.compare(value(left, start, leftEnd), value(right, start, rightEnd));
        return order != 0 ? order : Integer.compare(leftEnd, rightEnd);
    }

    private static int end(String key, int from) {
        int end = from;
        while (end < key.length() && Character.isDigit(key.charAt(end))) end++;
        return end;
    }

    private static long value(String key, int start, int end) {
        long value = 0;
        for (int at = start; at < end; at++) value = 10 * value + key.charAt(at) - '0';
        return value;
    }
}
