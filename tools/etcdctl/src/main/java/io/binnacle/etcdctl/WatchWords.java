package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import java.util.List;
import java.util.Map;

/**
 * A parsed watch command line.
 *
 * @param keys the key and an optional range end
 * @param child the program and arguments to run for each event; may be empty
 */
record WatchWords(List<String> keys, List<String> child) {
    WatchWords {
        keys = List.copyOf(keys);
        child = List.copyOf(child);
    }

    /** Parses a command line. {@code line} is the complete line, since the separator is visible only there. */
    static WatchWords of(List<String> line, List<String> positionals, Map<String, String> environment)
            throws CommandFailure {
        int word = line.indexOf("watch");
        int separator = word < 0 ? -1 : line.subList(word, line.size()).indexOf("--");
        List<String> child = separator < 0 ? List.of() : line.subList(word + separator + 1, line.size());
        if (separator >= 0 && child.isEmpty()) {
            throw Exits.badArguments("bad number of arguments (found separator --, but no commands)");
        }
        // Split at the last occurrence of the program name, as etcd does.
        List<String> keys = child.isEmpty()
                ? positionals
                : positionals.subList(0, Math.max(0, positionals.lastIndexOf(child.getFirst())));
        String key = environment.getOrDefault(Environment.WATCH_KEY, "");
        if (!key.isEmpty()) {
            if (!keys.isEmpty()) {
                throw Exits.badArguments("bad number of arguments (found conflicting environment key)");
            }
            String end = environment.getOrDefault(Environment.WATCH_RANGE_END, "");
            return new WatchWords(end.isEmpty() ? List.of(key) : List.of(key, end), child);
        }
        if (keys.isEmpty()) throw Exits.badArguments("bad number of arguments");
        return new WatchWords(keys, child);
    }

    /** Builds the request from these arguments and the flags. */
    WatchCreateRequest request(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        ByteString key = KeyRanges.bytes(keys.getFirst());
        WatchCreateRequest.Builder request = WatchCreateRequest.newBuilder()
                .setStartRevision(flags.number("rev"))
                .setPrevKv(flags.bool("prev-kv"))
                .setProgressNotify(flags.bool("progress-notify"));
        if (keys.size() == 2) {
            if (flags.bool("prefix")) throw Exits.badArguments("`range_end` and `--prefix` are mutually exclusive");
            request.setRangeEnd(KeyRanges.bytes(keys.get(1)));
        } else if (flags.bool("prefix")) {
            request.setRangeEnd(KeyRanges.prefixEnd(key));
        }
        return request.setKey(key.isEmpty() ? KeyRanges.ZERO : key).build();
    }
}
