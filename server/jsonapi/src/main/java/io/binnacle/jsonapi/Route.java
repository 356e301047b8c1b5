package io.binnacle.jsonapi;

import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.RpcObserver;
import java.util.List;

/**
 * What a path leads to.
 *
 * @param method of the service
 * @param request its request message
 * @param answer its answer message
 * @param observers one for each loop
 */
record Route(RpcMethod method, RequestShape request, AnswerShape answer, List<RpcObserver.MethodObserver> observers) {}
