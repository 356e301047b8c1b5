package io.binnacle.member.replication.startup;

import io.binnacle.io.DataLayout;
import java.util.List;

/** What a data directory holds, judged by the names of its entries as etcd does. */
public enum DirectoryKind {
    EMPTY(""),
    MEMBER(""),
    PROXY("v2 http proxy has already been deprecated in 3.6"),
    BOTH("invalid datadir; both member and proxy directories exist");

    private final String refusal;

    DirectoryKind(String refusal) {
        this.refusal = refusal;
    }

    /** Classifies a directory by its entries. Names that are not etcd's do not count. */
    public static DirectoryKind of(List<String> names) {
        boolean member = names.contains(DataLayout.MEMBER);
        if (names.contains("proxy")) return member ? BOTH : PROXY;
        return member ? MEMBER : EMPTY;
    }

    /** etcd's message if no member can start from such a directory; otherwise empty. */
    public String refusal() {
        return refusal;
    }
}
