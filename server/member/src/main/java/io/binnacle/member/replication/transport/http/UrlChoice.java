package io.binnacle.member.replication.transport.http;

import io.binnacle.base.url.MemberUrl;
import io.binnacle.rpc.HttpTarget;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Selects one of a peer's URLs, sticking with it until it fails and then moving to the next. Confined to the link's
 * event loop.
 */
final class UrlChoice {

    /** Placeholder for a member with no usable URL. The port is out of range, so the name is never looked up. */
    private static final HttpTarget NOWHERE = new HttpTarget(false, "no-usable-peer-url.invalid", 1 << 16);

    private List<HttpTarget> targets;
    private int chosen;

    UrlChoice(List<String> urls) {
        targets = targetsOf(urls);
    }

    HttpTarget pick() {
        return targets.get(chosen);
    }

    /** Reports that this URL did not respond. */
    void failed(HttpTarget target) {
        if (pick().equals(target)) chosen = (chosen + 1) % targets.size();
    }

    void replace(List<String> urls) {
        targets = targetsOf(urls);
        chosen = 0;
    }

    private static List<HttpTarget> targetsOf(List<String> urls) {
        List<HttpTarget> targets =
                urls.stream().map(UrlChoice::targetOf).filter(Objects::nonNull).toList();
        return targets.isEmpty() ? List.of(NOWHERE) : targets;
    }

    /**
     * Converts a member URL to a dial target; null if it is invalid. An invalid port is detected only when dialling.
     */
    static @Nullable HttpTarget targetOf(String text) {
        try {
            MemberUrl url = MemberUrl.of(text);
            if (!url.socketFile()) {
                return url.host().isEmpty() ? null : new HttpTarget(url.secure(), url.host(), url.portNumber());
            }
            return url.file().isEmpty()
                    ? null
                    : HttpTarget.ofFile(url.secure(), Path.of(url.file()).toString());
        } catch (MemberUrl.Invalid | InvalidPathException invalid) {
            return null; // stored by a more lenient release, or sent by another server
        }
    }

    /** Formats the URL for logging. */
    static String text(HttpTarget target) {
        if (target.socketFile()) return (target.secure() ? "unixs://" : "unix://") + target.host();
        String host = target.host().indexOf(':') >= 0 ? "[" + target.host() + "]" : target.host();
        return (target.secure() ? "https://" : "http://") + host + ":" + target.port();
    }
}
