package io.binnacle.prove.permission;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;

/**
 * One request to send to a server.
 *
 * @param name its unique name in the matrix
 * @param path the method path
 * @param message the client's only message
 * @param response the response parser
 * @param stays whether the call stays open after the response, or without any response
 */
record Request(String name, String path, Message message, Parser<? extends Message> response, boolean stays) {}
