package io.binnacle.client.dns;

/** Validates host and service names (RFC 1035, RFC 3696). */
final class DomainName {
    private static final int CHARACTERS_MAX = 254; // including the trailing dot
    private static final int LABEL_MAX = 63;

    private DomainName() {}

    /** Whether the name is valid: only letters, digits, underscores and interior hyphens, and not entirely numeric. */
    static boolean isValid(String name) {
        if (name.equals(".")) return true;
        String labels = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
        if (labels.length() >= CHARACTERS_MAX) return false;
        boolean word = false;
        for (String label : labels.split("\\.", -1)) {
            if (label.isEmpty() || label.length() > LABEL_MAX || label.startsWith("-") || label.endsWith("-")) {
                return false;
            }
            for (int at = 0; at < label.length(); at++) {
                char each = label.charAt(at);
                boolean digit = each >= '0' && each <= '9';
                if (!digit
                        && each != '-'
                        && each != '_'
                        && !(each >= 'a' && each <= 'z')
                        && !(each >= 'A' && each <= 'Z')) {
                    return false;
                }
                word |= !digit;
            }
        }
        return word;
    }
}
