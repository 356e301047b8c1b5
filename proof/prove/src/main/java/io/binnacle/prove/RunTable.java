package io.binnacle.prove;

/** The table at the end of {@code docs/proof.md}: the newest run of each proof on each server, one line each. */
final class RunTable {

    private static final String SEPARATOR = " | ";

    private RunTable() {}

    /** A run as a line of the table. */
    static String line(String date, String proof, String server, String commit, long seed, int count, String verdict) {
        return "| "
                + String.join(
                        SEPARATOR,
                        date,
                        proof,
                        server,
                        commit,
                        seed + "–" + (seed + count - 1),
                        Integer.toString(count),
                        verdict)
                + " |";
    }

    /** The document with this line in place of the one of the same proof and server, or at its end if there is none. */
    static String with(String document, String line) {
        StringBuilder result = new StringBuilder();
        boolean replaced = false;
        for (String old : document.lines().toList()) {
            boolean same = !replaced && subject(old).equals(subject(line));
            result.append(same ? line : old).append('\n');
            replaced |= same;
        }
        return replaced ? result.toString() : result.append(line).append('\n').toString();
    }

    /** Proof and server of a line; empty for any other line. */
    private static String subject(String line) {
        String[] cells = line.split("\\|", -1);
        return cells.length == 9 ? cells[2] + "|" + cells[3] : "";
    }
}
