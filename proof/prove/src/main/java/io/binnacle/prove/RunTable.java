package io.binnacle.prove;

/** The table at the end of {@code docs/proof.md}: the newest run of each proof on each server, one line each. */
final class RunTable {

    private static final String SEPARATOR = " | ";

    private RunTable() {}

    /** Formats a run as a table row. */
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

    /**
     * Returns the document with this row replacing the one for the same proof and server, or appended if no such row
     * exists.
     */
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

    /** The proof and server of a table row; empty for any other line. */
    private static String subject(String line) {
        String[] cells = line.split("\\|", -1);
        return cells.length == 9 ? cells[2] + "|" + cells[3] : "";
    }
}
