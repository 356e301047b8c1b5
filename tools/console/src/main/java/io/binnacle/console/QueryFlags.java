package io.binnacle.console;

import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.base.text.ReportText;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.FlagValues;
import io.binnacle.console.contract.ContractJson;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Problem;
import io.binnacle.console.web.Query;
import io.binnacle.toolkit.restore.Approval;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Turns a command's flags into the parameters of the route that does its work, and back. */
final class QueryFlags {
    /** The ways to name revisions, both as flags and as parameters. */
    static final List<String> WHENS = List.of("at", "deletion", "undo");

    private static final Map<String, String> KEYS =
            Map.of("etcd-key", "key", "prefix", "prefix", "namespace", "namespace");
    private static final Map<String, String> SWITCHES = new HashMap<>(Map.of("show-secrets", "reveal"));
    private static final Map<String, String> LISTS =
            Map.of("without-key", "withoutKeys", "without-kind", "withoutKinds");

    static {
        for (Approval one : Approval.values()) SWITCHES.put(one.flag().name(), ContractJson.word(one));
    }

    private QueryFlags() {}

    static Query read(FlagValues flags) throws CommandFailure {
        if (flags.given("write-out")) throw CommandFailure.of(1, "this command has one format: drop --write-out");
        Map<String, String> values = new HashMap<>();
        Predicate<String> given = name -> flags.has(name) && flags.given(name);
        KEYS.forEach((flag, name) -> {
            if (given.test(flag)) values.put(name, Keys.text(Bytes.of(RawText.bytes(flags.string(flag)))));
        });
        SWITCHES.forEach((flag, name) -> values.put(name, Boolean.toString(given.test(flag) && flags.bool(flag))));
        LISTS.forEach((flag, name) -> values.put(name, given.test(flag) ? String.join("\n", flags.strings(flag)) : ""));
        WHENS.stream().filter(given).forEach(name -> values.put(name, flags.string(name)));
        values.put("fromSnapshot", Boolean.toString(flags.given("snapshot")));
        return new Query(values);
    }

    /** An argument ends at a NUL, which would leave a shorter prefix. */
    static boolean canWrite(Query query) throws Problem {
        for (String name : KEYS.values()) {
            if (RawText.of(query.prefix(name)).contains("\0")) return false;
        }
        return true;
    }

    /** The flags as a shell takes them. */
    static List<String> write(Query query) {
        List<String> flags = new ArrayList<>();
        KEYS.forEach((flag, name) -> {
            // Within $'…', a shell reads a key's escapes.
            String key = query.text(name);
            if (query.has(name))
                flags.add("--" + flag + "="
                        + (key.contains("\\") ? "$'" + key.replace("'", "\\'") + "'" : ReportText.forShell(key)));
        });
        SWITCHES.forEach((flag, name) -> {
            if (query.flag(name)) flags.add("--" + flag);
        });
        LISTS.forEach((flag, name) ->
                query.text(name).lines().forEach(one -> flags.add("--" + flag + "=" + ReportText.forShell(csv(one)))));
        return flags.stream().sorted().toList();
    }

    private static String csv(String field) {
        return field.matches("[^,\"]*") ? field : '"' + field.replace("\"", "\"\"") + '"';
    }
}
