/**
 * The steps on a member's files that its messages ask for, as commands, since the image has no shell.
 *
 * <p>Entry points: {@link io.binnacle.cli.directory.SetAsideCommand} and
 * {@link io.binnacle.cli.directory.StopWaitingCommand}. Owning thread: the one that runs the program. It must not
 * depend on server classes.
 */
@NullMarked
package io.binnacle.cli.directory;

import org.jspecify.annotations.NullMarked;
