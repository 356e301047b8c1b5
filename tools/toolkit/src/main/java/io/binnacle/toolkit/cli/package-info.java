/**
 * What the command lines of {@code etcdbrctl} and the console share: the log, checks of flag values, the output format
 * and a limit on the heap's growth.
 *
 * <p>Entry point: {@link io.binnacle.toolkit.cli.Log}. Starts no thread, and must not depend on another package of the
 * toolkit.
 */
@NullMarked
package io.binnacle.toolkit.cli;

import org.jspecify.annotations.NullMarked;
