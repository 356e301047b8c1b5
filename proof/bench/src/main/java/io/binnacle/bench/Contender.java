package io.binnacle.bench;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One of the two servers in a comparison.
 *
 * @param name its label in tables
 * @param program the file that starts it
 * @param version Binnacle's commit, or etcd's release
 */
record Contender(String name, String program, String version) {

    static final String BINNACLE = "Binnacle";
    static final String ETCD = "etcd";

    private static final Pattern OUR_COMMIT = Pattern.compile("(?m)^Git SHA: Binnacle .*\\(commit (\\w+)\\)");

    /** Reads the output of {@code --version}, whose first line is the same for both servers. */
    static Contender of(String program, String versionOutput) {
        Matcher ours = OUR_COMMIT.matcher(versionOutput);
        if (ours.find()) return new Contender(BINNACLE, program, ours.group(1));
        String first = versionOutput.lines().findFirst().orElse("no version");
        return new Contender(ETCD, program, first.replace("etcd Version: ", ""));
    }

    /** This server, with its side added to its name if the other has the same. */
    Contender apartFrom(Contender other, String side) {
        return name.equals(other.name) ? new Contender(name + " " + side, program, version) : this;
    }

    @Override
    public String toString() {
        return name + ": `" + program + "` (" + version + ")";
    }
}
