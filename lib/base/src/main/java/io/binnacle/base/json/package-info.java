/**
 * Reads and writes JSON as Go programs do.
 *
 * <p>Entry points: {@link io.binnacle.base.json.Json} for a whole document, {@link io.binnacle.base.json.JsonValues}
 * for chunked input, {@link io.binnacle.base.json.JsonObject} to build a value and
 * {@link io.binnacle.base.json.JsonWriter} to stream one. Runs on the caller's thread. Must not depend on the rest of
 * the server.
 */
@NullMarked
package io.binnacle.base.json;

import org.jspecify.annotations.NullMarked;
