package io.binnacle.rpc;

import io.binnacle.base.Code;

/**
 * The final status of a call.
 *
 * @param message unencoded text for the caller (the transport percent-encodes it); empty for none
 */
public record Status(Code code, String message) {

    public static final Status OK = new Status(Code.OK, "");

    public boolean ok() {
        return code == Code.OK;
    }
}
