package io.binnacle.etcdbrctl.kubernetes;

import io.binnacle.base.Bytes;
import io.binnacle.base.TextFile;
import io.binnacle.base.json.Json;
import io.binnacle.command.Console;
import io.binnacle.toolkit.web.Response;
import java.io.IOException;

/** A StatefulSet in this pod's namespace, as its service account may read it. */
public record StatefulSet(Console console, String name) {

    /** Whether Kubernetes counts one of its pods as ready. */
    public boolean hasReadyPod() throws IOException, InterruptedException {
        String namespace =
                TextFile.read(ApiServer.SERVICE_ACCOUNT.resolve("namespace")).strip();
        Response response = ApiServer.find(console, ApiServer.SERVICE_ACCOUNT)
                .send("GET", "/apis/apps/v1/namespaces/" + namespace + "/statefulsets/" + name, Bytes.EMPTY);
        if (!response.succeeded()) throw new IOException("the API server responded with status " + response.status());
        return Json.parse(response.body()).get("status").wholeOrZero("readyReplicas") > 0;
    }
}
