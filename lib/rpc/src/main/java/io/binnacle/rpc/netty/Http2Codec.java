package io.binnacle.rpc.netty;

import io.binnacle.base.SharedBudget;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2ConnectionDecoder;
import io.netty.handler.codec.http2.DefaultHttp2ConnectionEncoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.DefaultHttp2LocalFlowController;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.netty.handler.codec.http2.Http2PromisedRequestVerifier;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;

/**
 * The Netty components of one HTTP/2 connection, configured for gRPC, and the limits its frames are counted against.
 */
record Http2Codec(
        Http2ConnectionDecoder decoder,
        Http2ConnectionEncoder encoder,
        FrameBatch batch,
        Http2Settings settings,
        KeepAlive keepAlive,
        CallLimits limits,
        CallMemory memory) {

    static Http2Codec of(RpcConfig config, boolean secure, SharedBudget callBytes, ServerMemory memory) {
        Http2Connection connection = new DefaultHttp2Connection(true);
        // The connection window is replenished on arrival, so that a call that is not being read cannot stall the
        // others.
        connection
                .local()
                .flowController(new DefaultHttp2LocalFlowController(
                        connection, DefaultHttp2LocalFlowController.DEFAULT_WINDOW_UPDATE_RATIO, true));
        // By default, many responses at once would be cut into frames of 1 KiB.
        UniformStreamByteDistributor turns = new UniformStreamByteDistributor(connection);
        turns.minAllocationChunk(RpcConfig.FRAME_BYTES_MAX);
        connection.remote().flowController(new DefaultHttp2RemoteFlowController(connection, turns));
        KeepAlive keepAlive =
                secure ? KeepAlive.patient() : KeepAlive.strict(config.pings().minNanos());
        CallLimits limits = new CallLimits(config);
        FrameBatch batch = new FrameBatch();
        Http2HeadersEncoder fields = new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.NEVER_SENSITIVE, false);
        Http2ConnectionEncoder encoder = new DefaultHttp2ConnectionEncoder(
                connection, new ServerFrames(fields, batch, keepAlive, limits, connection));
        // Validate names but not values: Go accepts leading and trailing whitespace in values, which HTTP/2 forbids.
        DefaultHttp2HeadersDecoder headers = new DefaultHttp2HeadersDecoder(true, false, config.headerBytesMax());
        Http2ConnectionDecoder decoder = new DefaultHttp2ConnectionDecoder(
                connection,
                encoder,
                new ClientFrames(headers, memory),
                Http2PromisedRequestVerifier.ALWAYS_VERIFY,
                true,
                true,
                true);
        Http2Settings settings = new Http2Settings().maxFrameSize(RpcConfig.FRAME_BYTES_MAX);
        if (config.limitsStreams()) settings.maxConcurrentStreams(config.maxConcurrentStreams());
        return new Http2Codec(decoder, encoder, batch, settings, keepAlive, limits, new CallMemory(callBytes));
    }
}
