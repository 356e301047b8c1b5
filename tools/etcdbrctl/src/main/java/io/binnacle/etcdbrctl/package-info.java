/**
 * The backup program. {@link io.binnacle.etcdbrctl.Etcdbrctl} runs one command on the calling thread, and interrupting
 * that thread stops it. No other package of the program depends on this one.
 */
@NullMarked
package io.binnacle.etcdbrctl;

import org.jspecify.annotations.NullMarked;
