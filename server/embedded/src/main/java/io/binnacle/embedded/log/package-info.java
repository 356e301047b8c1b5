/**
 * Internal: keeps members silent until a cluster asks for their log. The build points the bundled code at
 * {@link io.binnacle.embedded.log.QuietLoggers}. Thread-safe; depends on SLF4J alone.
 */
@NullMarked
package io.binnacle.embedded.log;

import org.jspecify.annotations.NullMarked;
