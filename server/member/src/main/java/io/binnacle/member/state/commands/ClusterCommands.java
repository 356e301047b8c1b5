package io.binnacle.member.state.commands;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.Request;
import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.membershippb.ClusterMemberAttrSetRequest;
import io.binnacle.api.membershippb.ClusterVersionSetRequest;
import io.binnacle.api.membershippb.DowngradeInfoSetRequest;
import io.binnacle.base.Bytes;
import io.binnacle.base.LineText;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.member.state.commands.Membership.Downgrade;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies entries for the cluster version, member attributes and downgrades. Apply agent only. */
final class ClusterCommands {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterCommands.class);
    private static final Pattern LEGACY_ATTRIBUTES = Pattern.compile("/0/members/([0-9a-fA-F]{1,16})/attributes");
    private static final String LEGACY_VERSION = "/0/version";

    private final Membership membership;
    private final ApplyEvents events;
    private boolean toldOfOldStore;

    ClusterCommands(Membership membership, ApplyEvents events) {
        this.membership = membership;
        this.events = events;
    }

    Outcome apply(RaftRequest.Kind kind, Bytes request) throws InvalidProtocolBufferException {
        switch (kind) {
            case CLUSTER_VERSION_SET ->
                setVersion(OddText.parse(request, ClusterVersionSetRequest.parser())
                        .getVer());
            case CLUSTER_MEMBER_ATTR_SET -> {
                ClusterMemberAttrSetRequest set = OddText.parse(request, ClusterMemberAttrSetRequest.parser());
                membership.setAttributes(
                        set.getMemberID(),
                        set.getMemberAttributes().getName(),
                        set.getMemberAttributes().getClientUrlsList());
            }
            case DOWNGRADE_INFO_SET -> {
                DowngradeInfoSetRequest set = OddText.parse(request, DowngradeInfoSetRequest.parser());
                membership.setDowngrade(set.getEnabled() ? new Downgrade(true, set.getVer()) : Downgrade.NONE);
            }
            default -> throw new IllegalArgumentException("not a cluster request: " + kind);
        }
        return Outcome.OK;
    }

    /**
     * Applies a v2 store request, which releases up to 3.5 use to set the cluster version and member attributes. Client
     * writes to that store under {@code --enable-v2} are ignored.
     */
    Outcome applyLegacy(Request request) {
        Matcher attributes = LEGACY_ATTRIBUTES.matcher(request.getPath());
        if (request.getMethod().equals("PUT") && attributes.matches()) {
            setLegacyAttributes(Long.parseUnsignedLong(attributes.group(1), 16), request.getVal());
            return Outcome.OK;
        }
        if (request.getMethod().equals("PUT") && request.getPath().equals(LEGACY_VERSION)) {
            setVersion(request.getVal());
            return Outcome.OK;
        }
        if (!toldOfOldStore) {
            LOG.atWarn()
                    .addKeyValue("method", request.getMethod())
                    .addKeyValue("path", new LineText().add(request.getPath()).toString())
                    .log("a member serves the v2 API; v2 keys are not stored on this member");
        }
        toldOfOldStore = true; // log once: these can arrive twice a second
        return Outcome.OK;
    }

    private void setLegacyAttributes(long id, String json) {
        try {
            Json attributes = Json.parse(Bytes.utf8(json));
            membership.setAttributes(
                    id,
                    attributes.get("name").text(),
                    attributes.get("clientURLs").texts());
        } catch (BadJson malformed) {
            throw new IllegalStateException(
                    "attributes of member " + Member.hex(id) + " in the log are not valid JSON: " + json, malformed);
        }
    }

    private void setVersion(String text) {
        SemVer version = SemVer.parse(text);
        if (version == null) throw new IllegalStateException("the log sets an invalid cluster version: " + text);
        if (SemVer.SERVER.isBelow(version)) {
            throw new IllegalStateException(
                    "the new cluster version " + version + " is above this member's " + SemVer.SERVER);
        }
        SemVer before = membership.state().clusterVersion();
        membership.setClusterVersion(version);
        if (before != null && version.isBelow(before)) events.snapshotNeeded();
        events.clusterVersionChanged(version);
    }
}
