/**
 * What a Binnacle member reports about itself beyond etcd's API, and the JSON form in which the tools read it.
 */
@NullMarked
package io.binnacle.api.status;

import org.jspecify.annotations.NullMarked;
