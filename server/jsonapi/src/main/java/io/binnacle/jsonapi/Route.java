package io.binnacle.jsonapi;

import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.RpcObserver;
import java.util.List;

/**
 * The target of a path.
 *
 * @param method the service method
 * @param request the shape of its request
 * @param answer the shape of its response
 * @param observers one per event loop
 */
record Route(RpcMethod method, RequestShape request, AnswerShape answer, List<RpcObserver.MethodObserver> observers) {}
