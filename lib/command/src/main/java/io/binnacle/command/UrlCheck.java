package io.binnacle.command;

import io.binnacle.base.url.MemberUrl;
import java.util.List;

/** Validates member URLs on the tools' command lines. */
public final class UrlCheck {

    private UrlCheck() {}

    /** Parses and sorts comma-separated URLs. Fails with etcd's message for the first invalid one. */
    public static List<String> list(String text) throws CommandFailure {
        try {
            return MemberUrl.sorted(List.of(text.split(",", -1)));
        } catch (MemberUrl.Invalid invalid) {
            throw CommandFailure.of(1, String.valueOf(invalid.getMessage()));
        }
    }
}
