package io.binnacle.base.url;

import io.binnacle.base.text.GoQuote;
import io.binnacle.base.url.MemberUrl.Invalid;

/** IPv6 literals as written between brackets, with an optional zone. */
final class Ip6Literal {

    private static final int GROUPS = 8;

    private Ip6Literal() {}

    /** Rejects anything that is not an IPv6 address. */
    static void check(String text) throws Invalid {
        int percent = text.indexOf('%');
        String address = percent < 0 ? text : text.substring(0, percent);
        if (isIp4(text)) throw new Invalid("invalid IP-literal");
        if (percent == text.length() - 1 || !isIp6(address)) {
            throw new Invalid(
                    "invalid host: ParseAddr(" + GoQuote.quote(UrlParts.bytes(text)) + "): unable to parse IP");
        }
    }

    /** Whether the text is an IPv4 or IPv6 address. */
    static boolean isAddress(String text) {
        return isIp4(text) || isIp6(text);
    }

    private static boolean isIp6(String text) {
        int gap = text.indexOf("::");
        if (gap < 0) return groups(text) == GROUPS;
        String before = text.substring(0, gap);
        String after = text.substring(gap + 2);
        int first = before.isEmpty() ? 0 : before.indexOf('.') >= 0 ? -1 : groups(before);
        int last = after.isEmpty() ? 0 : groups(after);
        return first >= 0 && last >= 0 && first + last < GROUPS;
    }

    /** The number of 16-bit groups in the text, or -1 if it is malformed. A trailing IPv4 address counts as two. */
    private static int groups(String text) {
        String[] parts = text.split(":", -1);
        int count = 0;
        for (int at = 0; at < parts.length; at++) {
            if (at == parts.length - 1 && isIp4(parts[at])) {
                count += 2;
            } else if (parts[at].matches("[0-9a-fA-F]{1,4}")) {
                count++;
            } else {
                return -1;
            }
        }
        return count;
    }

    private static boolean isIp4(String text) {
        return text.matches("((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])(\\.(?!$)|$)){4}");
    }
}
