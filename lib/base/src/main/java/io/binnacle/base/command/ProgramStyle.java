package io.binnacle.base.command;

import java.util.List;

/**
 * How the two tools differ.
 *
 * @param descriptions whether help begins with the description
 * @param globalsHidden whether help leaves out the flags of the root
 * @param hint what every help text ends with; may be empty
 * @param groups headings of the root's children, in the order of help
 * @param errorsTwice whether a command line error is printed a second time at the end
 */
public record ProgramStyle(
        boolean descriptions, boolean globalsHidden, String hint, List<String> groups, boolean errorsTwice) {
    /** Copies the list. */
    public ProgramStyle {
        groups = List.copyOf(groups);
    }
}
