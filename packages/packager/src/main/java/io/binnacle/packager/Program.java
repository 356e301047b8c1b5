package io.binnacle.packager;

import java.util.Locale;

/** A packaged command. */
enum Program {
    ETCD("server", "server/etcd", "Etcd", "strongly consistent, replicated key-value store"),
    ETCDCTL("ctl", "tools/etcdctl", "Etcdctl", "client for etcd clusters"),
    ETCDUTL("utl", "tools/etcdutl", "Etcdutl", "tool for snapshots and the files of a stopped etcd member"),
    ETCDBRCTL("brctl", "tools/etcdbrctl", "Etcdbrctl", "continuous backup and restore for etcd");

    final String command = name().toLowerCase(Locale.ROOT);
    /** The directory of its jars within a runtime; also the stem of the names of its options and its cache. */
    final String library;

    final String module;
    final String mainClass;
    final String summary;

    Program(String library, String module, String mainClass, String summary) {
        this.library = "lib/" + library;
        this.module = module;
        this.mainClass = "io.binnacle." + command + "." + mainClass;
        this.summary = summary;
    }
}
