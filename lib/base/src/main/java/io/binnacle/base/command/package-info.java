/**
 * The grammar of command lines that the tools share: a table of commands and flags, parsed by the rules of Go's pflag
 * and cobra, whose help texts, error lines and exit codes scripts know (docs/adr/0011-command-lines.md).
 *
 * <p>Entry point: {@link io.binnacle.base.command.Program}. Owning thread: the one that runs the program. Must not
 * know: what any command does.
 */
@NullMarked
package io.binnacle.base.command;

import org.jspecify.annotations.NullMarked;
