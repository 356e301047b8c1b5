package io.binnacle.etcdbrctl.sidecar;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.GoNumbers;
import io.binnacle.etcdbrctl.backup.Backup;
import io.binnacle.etcdbrctl.backup.Backups;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.web.Request;
import io.binnacle.toolkit.web.Response;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code /snapshot/*}. Only the leader's sidecar serves these itself. Thread-safe. */
final class SnapshotPaths {
    @FunctionalInterface
    private interface Query {
        @Nullable
        JsonObject ask(Backup backup, Archive archive) throws IOException, InterruptedException;
    }

    private final @Nullable Backups backups;
    private final LeaderBackup leadership;
    private final LeaderForwarder forwarder;
    private final Log log;
    /** A catalog takes memory in proportion to the store, so requests take turns to read one. */
    private final Object listing = new Object();

    SnapshotPaths(@Nullable Backups backups, LeaderBackup leadership, LeaderForwarder forwarder, Log log) {
        this.backups = backups;
        this.leadership = leadership;
        this.forwarder = forwarder;
        this.log = log;
    }

    Response full(Request request) throws IOException, InterruptedException {
        try {
            String word = request.parameter("final");
            boolean isFinal = !word.isEmpty() && GoNumbers.parseBool(word);
            return serve(request, (backup, _) -> json(backup.full(isFinal, "it was requested")));
        } catch (GoNumbers.Malformed e) {
            log.warn("Could not parse request parameter 'final' to bool: " + e.getMessage());
            return Response.empty(400);
        }
    }

    Response delta(Request request) throws IOException, InterruptedException {
        return serve(request, (backup, _) -> json(backup.delta()));
    }

    Response latest(Request request) throws IOException, InterruptedException {
        return serve(request, (_, stored) -> {
            synchronized (listing) {
                return latest(stored.catalog().current(), stored.location().replaceFirst("/?$", "/"));
            }
        });
    }

    private static JsonObject latest(@Nullable Timeline timeline, String location) {
        JsonObject full = null;
        List<JsonObject> deltas = List.of();
        if (timeline != null && !timeline.bases().isEmpty()) {
            Item base = timeline.bases().getLast();
            full = listed(base.name(), location);
            deltas = timeline.deltasAfter(base.last()).stream()
                    .map(delta -> listed(delta.name(), location))
                    .toList();
        }
        return new JsonObject().put("fullSnapshot", full).list("deltaSnapshots", deltas.isEmpty() ? null : deltas);
    }

    private Response serve(Request request, Query query) throws IOException, InterruptedException {
        if (backups == null) {
            log.warn("Ignoring a snapshot request, as no store is configured");
            return Response.empty(405);
        }
        Backup backup = leadership.backup();
        if (backup == null) return forwarder.forward(request, leadership.status());
        log.info(request.method() + " " + request.target().getRawPath() + " from "
                + request.from().getHostAddress());
        return Response.text(200, String.valueOf(query.ask(backup, backups.ownBranch())));
    }

    private static JsonObject listed(ObjectName name, String location) {
        return json(name, location + name.folder().substring(0, name.folder().indexOf('/') + 1));
    }

    private static @Nullable JsonObject json(@Nullable Item stored) {
        return stored == null ? null : json(stored.name(), "");
    }

    private static JsonObject json(ObjectName name, String prefix) {
        return new JsonObject()
                .put("createdOn", name.created().toString())
                .put("immutabilityExpriyTime", "0001-01-01T00:00:00Z") // clients expect this spelling
                .put("versionID", (JsonObject) null)
                .put("kind", name.kind())
                .put("snapDir", name.folder().replaceAll("^v[12]/|/$", ""))
                .put("snapName", name.file())
                .put("prefix", prefix)
                .put("compressionSuffix", name.suffix().replace(".final", ""))
                .put("startRevision", name.first())
                .put("lastRevision", name.last())
                .put("isChunk", false)
                .put("isFinal", name.isFinal());
    }
}
