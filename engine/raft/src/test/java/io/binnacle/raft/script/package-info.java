/** Test code that parses scripts with golden output and formats messages as they appear in those scripts. */
@NullMarked
package io.binnacle.raft.script;

import org.jspecify.annotations.NullMarked;
