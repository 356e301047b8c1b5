package io.binnacle.etcdutl;

import io.binnacle.backend.BackendConfig;
import io.binnacle.backend.BoltBackend;
import io.binnacle.base.json.JsonObject;
import io.binnacle.bolt.BoltException;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.Output;
import io.binnacle.command.WriteOut;
import io.binnacle.io.SystemClock;
import io.binnacle.io.SystemDisk;
import io.binnacle.mvcc.HashAnswer;
import io.binnacle.mvcc.KvRefusal;
import io.binnacle.mvcc.MvccConfig;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.MvccView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** {@code hashkv}: computes from a file the hash that all members of a cluster agree on. */
final class HashKv {
    private HashKv() {}

    static void run(Invocation call) throws CommandFailure, InterruptedException {
        WriteOut format = WriteOut.of(call);
        String name = call.arguments().getFirst();
        Path path = Database.existing(call, name);
        // Opening the store waits for the lock indefinitely, so first open the file with a timeout.
        try (var _ = Database.open(
                call, path, name, false, new UtlLog(new Output(java.io.OutputStream.nullOutputStream()), ""))) {
            call.err().flush();
        } catch (BoltException e) {
            throw Database.damaged(call, String.valueOf(e.getMessage()));
        }
        HashAnswer answer = hash(path, name, call.flags().number("rev"));
        switch (answer) {
            case HashAnswer.Refused(KvRefusal why) ->
                throw CommandFailure.of(
                        1,
                        why == KvRefusal.COMPACTED
                                ? "mvcc: required revision has been compacted"
                                : "mvcc: required revision is a future revision");
            case HashAnswer.Hash hash -> print(call.out(), format, hash);
        }
    }

    private static HashAnswer hash(Path path, String name, long revision) throws CommandFailure, InterruptedException {
        // nothing is written, so no wake-ups are needed
        BackendConfig config = BackendConfig.defaults(() -> {}, () -> {}, _ -> {});
        try (BoltBackend backend = BoltBackend.open(new SystemDisk(), path, config, new SystemClock(), () -> {})) {
            MvccStore store = MvccStore.restore(backend, MvccConfig.DEFAULT, (_, _) -> {});
            MvccView view = store.view();
            try {
                return store.hash(view, revision);
            } finally {
                view.release();
            }
        } catch (IOException | BoltException e) {
            throw CommandFailure.of(1, name + ": " + e.getMessage());
        }
    }

    private static void print(Output out, WriteOut format, HashAnswer.Hash hash) throws CommandFailure {
        String sum = Integer.toUnsignedString(hash.hash());
        String at = Long.toString(hash.hashRevision());
        String compacted = Long.toString(hash.compactRevision());
        format.print(
                out,
                new String[] {"hash", "hash revision", "compact revision"},
                List.<String[]>of(new String[] {sum, at, compacted}),
                () -> new JsonObject()
                        .encoded("hash", sum)
                        .put("hashRevision", hash.hashRevision())
                        .put("compactRevision", hash.compactRevision()),
                () -> out.line("\"Hash\" : " + sum)
                        .line("\"Hash revision\" : " + at)
                        .line("\"Compact revision\" : " + compacted));
    }
}
