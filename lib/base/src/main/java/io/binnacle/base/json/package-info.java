/**
 * JSON as members store and exchange it, and as clients of the gateway send it.
 *
 * <p>Entry points: {@link io.binnacle.base.json.Json} for a whole document, {@link io.binnacle.base.json.JsonValues}
 * for values that come in pieces. Owning thread: the caller's. Must not know: anything of the server.
 */
@NullMarked
package io.binnacle.base.json;

import org.jspecify.annotations.NullMarked;
