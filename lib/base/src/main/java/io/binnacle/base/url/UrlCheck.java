package io.binnacle.base.url;

import io.binnacle.base.command.CommandFailure;
import java.util.List;

/** URLs of members on the command lines of the tools. */
public final class UrlCheck {

    private UrlCheck() {}

    /** URLs separated by commas, sorted; the failure's message names the first bad one in etcd's words. */
    public static List<String> list(String text) throws CommandFailure {
        try {
            return MemberUrl.sorted(List.of(text.split(",", -1)));
        } catch (MemberUrl.Invalid invalid) {
            throw CommandFailure.of(1, String.valueOf(invalid.getMessage()));
        }
    }
}
