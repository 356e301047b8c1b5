/**
 * What all commands share: the {@link io.binnacle.toolkit.cli.Log}, the output format and JSON.
 * Starts no thread and depends on no other package of the program.
 */
@NullMarked
package io.binnacle.toolkit.cli;

import org.jspecify.annotations.NullMarked;
