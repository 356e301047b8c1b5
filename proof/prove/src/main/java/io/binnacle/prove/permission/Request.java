package io.binnacle.prove.permission;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;

/**
 * One thing to ask of a server.
 *
 * @param name what it is called in the matrix; unique
 * @param path of the method
 * @param message the only message of the client
 * @param response what comes back
 * @param stays whether the call goes on when the message is answered, or without any answer
 */
record Request(String name, String path, Message message, Parser<? extends Message> response, boolean stays) {}
