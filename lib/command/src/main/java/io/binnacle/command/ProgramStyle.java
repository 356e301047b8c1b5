package io.binnacle.command;

import java.util.List;

/**
 * The presentation differences between the two tools.
 *
 * @param descriptions whether help begins with the description
 * @param globalsHidden whether help omits the root command's flags
 * @param hint the footer of every help text; may be empty
 * @param groups the headings for top-level commands, in help order
 * @param errorsTwice whether a command-line error is printed again at the end
 */
public record ProgramStyle(
        boolean descriptions, boolean globalsHidden, String hint, List<String> groups, boolean errorsTwice) {
    public ProgramStyle {
        groups = List.copyOf(groups);
    }
}
