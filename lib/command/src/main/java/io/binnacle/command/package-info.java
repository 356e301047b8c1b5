/**
 * The command-line grammar shared by the tools: a table of commands and flags, parsed by the rules of Go's pflag and
 * cobra, since scripts rely on their help text, error lines and exit codes (docs/adr/0011-command-lines.md).
 *
 * <p>Entry point: {@link io.binnacle.command.Program}. Owning thread: the one that runs the program. Must not
 * know: what any command does.
 */
@NullMarked
package io.binnacle.command;

import org.jspecify.annotations.NullMarked;
