package io.binnacle.bench;

import io.binnacle.bench.process.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state of the repository, which decides whether a run can be repeated from its commit.
 *
 * @param history the hashes of the current commit and its ancestors, newest first
 * @param shallow whether the clone lacks older commits
 * @param changes files that differ from the commit, except Markdown: a run itself changes the results page
 */
record Checkout(List<String> history, boolean shallow, List<String> changes) {

    private static final int COMMIT_DIGITS = 8;
    private static final long GIT_SECONDS_MAX = 60;

    static Checkout read(Path root) throws IOException, InterruptedException {
        return new Checkout(
                git(root, "rev-list", "HEAD"),
                git(root, "rev-parse", "--is-shallow-repository").contains("true"),
                git(root, "status", "--porcelain", "--untracked-files=all", "--", ":!*.md"));
    }

    /** The abbreviated commit, marked if files differ from it. */
    String commit() {
        return history.getFirst().substring(0, COMMIT_DIGITS) + (changes.isEmpty() ? "" : "-dirty");
    }

    /** Whether an abbreviated commit may be in the history. A shallow clone cannot rule any out. */
    boolean mayHold(String commit) {
        return shallow || history.stream().anyMatch(each -> each.startsWith(commit));
    }

    /** Why a run of this server would not measure the commit; empty if it would. */
    Optional<String> objectionTo(Contender measured) {
        if (!changes.isEmpty()) {
            return Optional.of(
                    "there are uncommitted changes (" + changes.getFirst().strip() + "); commit them and rebuild");
        }
        if (!history.getFirst().startsWith(measured.version())) {
            return Optional.of(measured.program() + " is " + measured.name() + " " + measured.version()
                    + ", not a build of " + commit() + "; run mvn -DskipTests package");
        }
        return Optional.empty();
    }

    /** A clone of the repository at this commit, which is made on first use. Its launchers build it. */
    static Path cloned(Path root, String commit) throws IOException, InterruptedException {
        String hash = git(root, "rev-parse", "--verify", "--end-of-options", commit + "^{commit}")
                .getFirst();
        Path clone = root.resolve("proof/bench/target/commits").resolve(hash);
        if (!Files.exists(clone)) git(root, "clone", "--quiet", "--no-checkout", ".", clone.toString());
        git(clone, "checkout", "--quiet", hash);
        return clone;
    }

    private static List<String> git(Path root, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "-C", root.toString()));
        command.addAll(List.of(arguments));
        return Tool.run(command, GIT_SECONDS_MAX).lines().toList();
    }
}
