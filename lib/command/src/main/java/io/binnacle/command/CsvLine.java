package io.binnacle.command;

import io.binnacle.base.text.GoNumbers;
import java.util.ArrayList;
import java.util.List;

/** One line of comma-separated values, with the quoting rules and error messages of Go's csv reader. */
final class CsvLine {
    private CsvLine() {}

    static List<String> parse(String text) throws GoNumbers.Malformed {
        List<String> fields = new ArrayList<>();
        if (text.isEmpty()) return fields;
        int at = 0;
        while (true) {
            StringBuilder field = new StringBuilder();
            at = at < text.length() && text.charAt(at) == '"' ? quoted(text, at + 1, field) : plain(text, at, field);
            fields.add(field.toString());
            if (at >= text.length()) return fields;
            at++; // the comma
        }
    }

    private static int plain(String text, int from, StringBuilder field) throws GoNumbers.Malformed {
        int at = from;
        while (at < text.length() && text.charAt(at) != ',') {
            if (text.charAt(at) == '"') {
                throw new GoNumbers.Malformed(
                        "parse error on line 1, column " + (at + 1) + ": bare \" in non-quoted-field");
            }
            field.append(text.charAt(at++));
        }
        return at;
    }

    private static int quoted(String text, int from, StringBuilder field) throws GoNumbers.Malformed {
        int at = from;
        while (at < text.length()) {
            char c = text.charAt(at++);
            if (c != '"') {
                field.append(c);
            } else if (at < text.length() && text.charAt(at) == '"') {
                field.append('"');
                at++;
            } else if (at >= text.length() || text.charAt(at) == ',') {
                return at;
            } else {
                throw new GoNumbers.Malformed(
                        "parse error on line 1, column " + at + ": extraneous or missing \" in quoted-field");
            }
        }
        throw new GoNumbers.Malformed(
                "parse error on line 1, column " + (at + 1) + ": extraneous or missing \" in quoted-field");
    }
}
