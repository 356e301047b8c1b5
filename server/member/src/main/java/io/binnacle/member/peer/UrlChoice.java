package io.binnacle.member.peer;

import io.binnacle.base.url.MemberUrl;
import io.binnacle.rpc.HttpTarget;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Which of a member's URLs is used: the same until it fails, then the next. Owned by the member's loop. */
final class UrlChoice {

    /** For a member without a URL that can be used: there is no such port, so nobody is asked for the name. */
    private static final HttpTarget NOWHERE = new HttpTarget(false, "no-usable-peer-url.invalid", 1 << 16);

    private List<HttpTarget> targets;
    private int chosen;

    UrlChoice(List<String> urls) {
        targets = targetsOf(urls);
    }

    /** The URL to use now. */
    HttpTarget pick() {
        return targets.get(chosen);
    }

    /** This one did not answer. */
    void failed(HttpTarget target) {
        if (pick().equals(target)) chosen = (chosen + 1) % targets.size();
    }

    void replace(List<String> urls) {
        targets = targetsOf(urls);
        chosen = 0;
    }

    private static List<HttpTarget> targetsOf(List<String> urls) {
        List<HttpTarget> targets = new ArrayList<>();
        for (String url : urls) {
            HttpTarget target = targetOf(url);
            if (target != null) targets.add(target);
        }
        return targets.isEmpty() ? List.of(NOWHERE) : targets;
    }

    /** Where the URL of a member leads; null for any other text. A port that there is not shows when it is dialled. */
    static @Nullable HttpTarget targetOf(String text) {
        try {
            MemberUrl url = MemberUrl.of(text);
            if (!url.socketFile()) {
                return url.host().isEmpty() ? null : new HttpTarget(url.secure(), url.host(), url.portNumber());
            }
            return url.file().isEmpty()
                    ? null
                    : HttpTarget.ofFile(url.secure(), Path.of(url.file()).toString());
        } catch (MemberUrl.Invalid | InvalidPathException _) {
            return null; // stored by a release that took it, or said by another server
        }
    }

    /** The URL as it stands in logs. */
    static String text(HttpTarget target) {
        if (target.socketFile()) return (target.secure() ? "unixs://" : "unix://") + target.host();
        String host = target.host().indexOf(':') >= 0 ? "[" + target.host() + "]" : target.host();
        return (target.secure() ? "https://" : "http://") + host + ":" + target.port();
    }
}
