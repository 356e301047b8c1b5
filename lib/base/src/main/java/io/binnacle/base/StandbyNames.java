package io.binnacle.base;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The name under which a standby is listed, such as {@code https://10.0.0.9:2379/far@standby}. Clients use every client
 * URL in the member list, so a standby publishes none. Its name says what it is and where our tools find it, even while
 * it is down. Names go into {@code --initial-cluster}, so they hold no comma and no equals sign.
 */
public final class StandbyNames {
    private static final String MARK = "@standby";
    private static final String URL = "[a-z]++://[\\w.:%\\[\\]-]++";

    /** A stored member list may have names without the URLs, which it then lists as client URLs. */
    private static final Pattern MARKED =
            Pattern.compile("(?:(" + URL + "(?:\\+" + URL + ")*+)/)?(.*)" + MARK, Pattern.DOTALL);

    private StandbyNames() {}

    /** Leaves out the URLs of socket files that have a path. */
    public static String marked(String name, List<String> clientUrls) {
        String urls = clientUrls.stream().filter(url -> url.matches(URL)).collect(Collectors.joining("+"));
        return (urls.isEmpty() ? "" : urls + "/") + name + MARK;
    }

    /** A voter has the mark too, from its promotion until it has published itself again. */
    public static boolean isMarked(String listed) {
        return listed.endsWith(MARK);
    }

    /** The name as {@code --name} gives it. */
    public static String given(String listed) {
        Matcher marked = MARKED.matcher(listed);
        return marked.matches() ? marked.group(2) : listed;
    }

    /** Where any member serves clients, given the name and the client URLs with which it is listed. */
    public static List<String> clientUrls(String listed, List<String> published) {
        Matcher marked = MARKED.matcher(listed);
        return marked.matches() && marked.group(1) != null
                ? List.of(marked.group(1).split("\\+"))
                : published;
    }
}
