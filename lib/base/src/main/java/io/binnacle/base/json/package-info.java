/**
 * Parses the JSON that members store and exchange and that gateway clients send.
 *
 * <p>Entry points: {@link io.binnacle.base.json.Json} for a whole document, {@link io.binnacle.base.json.JsonValues}
 * for chunked input. Runs on the caller's thread. Must not depend on the rest of the server.
 */
@NullMarked
package io.binnacle.base.json;

import org.jspecify.annotations.NullMarked;
