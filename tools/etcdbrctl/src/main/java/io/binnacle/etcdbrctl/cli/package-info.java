/**
 * What all commands share: the {@link io.binnacle.etcdbrctl.cli.Log}, the output format and JSON.
 * Starts no thread and depends on no other package of the program.
 */
@NullMarked
package io.binnacle.etcdbrctl.cli;

import org.jspecify.annotations.NullMarked;
