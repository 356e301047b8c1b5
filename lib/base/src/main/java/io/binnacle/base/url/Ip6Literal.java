package io.binnacle.base.url;

import io.binnacle.base.text.GoQuote;
import io.binnacle.base.url.MemberUrl.Invalid;
import java.util.List;

/** IPv6 literals as written between brackets, with an optional zone. */
final class Ip6Literal {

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

    /** The JDK also takes longer groups, and leading zeros in a final IPv4 address. */
    private static boolean isIp6(String text) {
        List<String> groups = List.of(text.split(":", -1));
        return groups.size() > 1
                && groups.stream().allMatch(group -> group.matches("[0-9a-fA-F]{0,4}") || isIp4(group))
                && IpLiterals.parseOrNull(text) != null;
    }

    private static boolean isIp4(String text) {
        return text.matches("((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])(\\.(?!$)|$)){4}");
    }
}
