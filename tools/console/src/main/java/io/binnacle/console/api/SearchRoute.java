package io.binnacle.console.api;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.PackedIndex;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Stat;
import io.binnacle.console.web.Query;
import io.binnacle.console.web.Route;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import java.io.IOException;
import java.util.Iterator;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks for a text in keys and in values as the decoder shows them, so never in a secret. */
public final class SearchRoute implements Route {
    private static final int MATCHES_MAX = 200;
    private static final int TEXT_CHARS_MAX = 1_000;
    private static final int CONTEXT_CHARS = 60;
    private static final int SEARCHES_MAX = 3;

    /** Sending the progress is also how a search learns that it was cancelled. */
    private static final long PROGRESS_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Source source;
    private final Semaphore searches = new Semaphore(SEARCHES_MAX);

    public SearchRoute(Source source) {
        this.source = source;
    }

    @Override
    public void serve(Query query, Reply reply) throws IOException {
        String text = query.text("q");
        if (text.isEmpty() || text.length() > TEXT_CHARS_MAX) {
            throw Problem.invalid("search for 1 to " + TEXT_CHARS_MAX + " characters");
        }
        boolean values = query.word("in", "all", "keys").equals("all");
        KeyRange range = Keys.under(query.prefix("prefix"), query.prefix("from"));
        RevisionView moment = source.at(query.text("at"));
        PackedIndex index = values ? moment.indexIfReady() : moment.index();
        if (!searches.tryAcquire()) throw new Problem(Problem.Kind.BUSY, "other searches are running: cancel one");
        try {
            // Keys and JSON are shown with their backslashes doubled, and people search for either form.
            String forms = Stream.of(text.replace("\\", "\\\\"), text, text.replace("\\\\", "\\"))
                    .distinct()
                    .map(Pattern::quote)
                    .collect(Collectors.joining("|"));
            Pattern pattern = Pattern.compile(forms, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
            Run run = new Run(
                    pattern, reply, index == null ? 0 : index.total(range).keys());
            run.progress();
            Bytes next = values ? run.inPairs(moment, range) : run.inKeys(moment.keys(range));
            reply.line(new Contract.SearchEnd(moment.shown(), run.done, next));
        } finally {
            searches.release();
        }
    }

    /** One search. Its loops return the key to go on from, or null at the end. */
    private final class Run {
        private final Pattern pattern;
        private final Reply reply;
        private final long total;
        private long done;
        private int matches;
        private long toldNanos;

        Run(Pattern pattern, Reply reply, long total) {
            this.pattern = pattern;
            this.reply = reply;
            this.total = total;
        }

        @Nullable
        Bytes inKeys(Iterator<Stat> keys) throws IOException {
            while (keys.hasNext()) {
                Stat stat = keys.next();
                if (matches == MATCHES_MAX) return stat.key();
                look(stat.key(), stat.modRevision(), "key", Keys.text(stat.key()));
                count();
            }
            return null;
        }

        @Nullable
        Bytes inPairs(RevisionView moment, KeyRange range) throws IOException {
            try (OrderedPairs pairs = moment.pairs(range, _ -> true)) {
                for (KeyValue pair; (pair = pairs.next()) != null; count()) {
                    Bytes key = pair.key();
                    if (matches == MATCHES_MAX) return key;
                    if (look(key, pair.modRevision(), "key", Keys.text(key))) continue;
                    Decoded value = source.decoder().decode(pair);
                    look(key, pair.modRevision(), "value", value.searchText());
                }
            }
            return null;
        }

        private boolean look(Bytes key, long revision, String where, String text) throws IOException {
            Matcher match = pattern.matcher(text);
            if (!match.find()) return false;
            matches++;
            int from = Math.max(match.start() - CONTEXT_CHARS, text.lastIndexOf('\n', match.start() - 1) + 1);
            int lineEnd = text.indexOf('\n', match.end());
            int to = Math.min(match.end() + CONTEXT_CHARS, lineEnd < 0 ? text.length() : lineEnd);
            String before = text.substring(from, match.start());
            String after = text.substring(match.end(), to);
            reply.line(new Contract.SearchMatch(key, revision, where, before, match.group(), after));
            return true;
        }

        private void count() throws IOException {
            done++;
            if (System.nanoTime() - toldNanos >= PROGRESS_NANOS) progress();
        }

        void progress() throws IOException {
            toldNanos = System.nanoTime();
            reply.line(new Contract.SearchProgress(done, total));
        }
    }
}
