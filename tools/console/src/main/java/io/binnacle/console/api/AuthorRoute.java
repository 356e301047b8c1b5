package io.binnacle.console.api;

import io.binnacle.api.audit.AuditSearch;
import io.binnacle.base.FileFault;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.AuditFiles;
import io.binnacle.console.source.Problem;
import io.binnacle.console.web.Query;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Pattern;

/** Who changed a key in one revision, by the members' audit logs. */
public record AuthorRoute(List<Path> logs) {
    /** The flag that names them. */
    public static final Flag FLAG = Flag.of(
            FlagType.STRINGS,
            "audit-log",
            "",
            "members' audit logs or their directories, which tell who deleted a key");

    public Contract.Authors answer(Query query) throws IOException {
        long revision = query.number("revision", 0, Long.MAX_VALUE);
        AuditSearch search = new AuditSearch(query.key("key"));
        Pattern field = Pattern.compile("\"revision\": ?" + revision + "\\b");
        AuditFiles files = new AuditFiles(line -> field.matcher(line).find() && search.add(line));
        for (Path log : logs) {
            try {
                files.read(log);
            } catch (IOException unreadable) {
                throw new Problem(Problem.Kind.UNAVAILABLE, "--audit-log " + log + ": " + FileFault.reason(unreadable));
            }
        }
        return new Contract.Authors(
                !logs.isEmpty(),
                search.histories().stream()
                        .flatMap(history -> history.changes().stream())
                        .map(change ->
                                change.sentence() + ", at " + change.time().truncatedTo(ChronoUnit.SECONDS))
                        .toList(),
                files.skipped().stream()
                        .filter(AuditFiles.Skipped::unreadable)
                        .map(AuditFiles.Skipped::sentence)
                        .toList());
    }
}
