package main

import (
	"bytes"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

var token = rand.Text()

// prepareKubernetes chooses the API server's port, writes its administrator's credentials and starts a KMS plugin.
func prepareKubernetes() {
	free := must(net.Listen("tcp", "127.0.0.1:0"))
	check(free.Close())
	variables["port"] = fmt.Sprint(free.Addr().(*net.TCPAddr).Port)
	check(os.WriteFile("tokens.csv", []byte(token+",admin,admin,system:masters\n"), 0o600))
	check(os.WriteFile("kubeconfig", fmt.Appendf(nil, `current-context: c
contexts: [{name: c, context: {cluster: c, user: u}}]
clusters: [{name: c, cluster: {server: "https://%s", certificate-authority: certs/apiserver.crt}}]
users: [{name: u, user: {token: %q}}]`, free.Addr(), token), 0o600))
	go grpc.NewServer(grpc.UnknownServiceHandler(kms)).Serve(must(net.Listen("unix", "kms.sock")))
}

// kms is a plugin of version 2 whose cipher changes nothing. The data is the first field of requests and responses.
func kms(_ any, call grpc.ServerStream) error {
	request, response := &wrapperspb.BytesValue{}, &emptypb.Empty{}
	if err := call.RecvMsg(request); err != nil {
		return err
	}
	fields := []string{string(request.Value), "key-1"}
	if method, _ := grpc.MethodFromServerStream(call); strings.HasSuffix(method, "/Status") {
		fields = []string{"v2", "ok", "key-1"}
	}
	var encoded []byte
	for at, field := range fields {
		encoded = protowire.AppendTag(encoded, protowire.Number(at+1), protowire.BytesType)
		encoded = protowire.AppendString(encoded, field)
	}
	response.ProtoReflect().SetUnknown(encoded)
	return call.SendMsg(response)
}

// objects keeps a snapshot, the API server's JSON for each value in it, and kubectl's YAML for each live one.
func objects(snapshot string) {
	write("snapshot.db.gz", must(os.ReadFile(snapshot)))
	served, live := everyVersion(), map[string]object{}
	var history, listed bytes.Buffer
	view(snapshot, func(tx *bbolt.Tx) {
		each(tx, "key", func(revision, record []byte) {
			pair := &mvccpb.KeyValue{}
			check(proto.Unmarshal(record, pair))
			if earlier := live[string(pair.Key)]; earlier != nil {
				check(json.NewEncoder(&history).Encode(earlier))
			}
			delete(live, string(pair.Key))
			if len(revision) > 17 { // a deletion
				return
			}
			row := object{"key": string(pair.Key), "modRevision": pair.ModRevision}
			for version, value := range served[fmt.Sprint(pair.ModRevision)] {
				if isStoredAs(pair.Value, version) {
					row["object"] = value
				}
			}
			live[string(pair.Key)] = row
		})
	})
	var printable []object
	for _, row := range live {
		if value, found := row["object"].(json.RawMessage); found {
			printable = append(printable, row)
			listed.Write(value)
			listed.WriteString(`{"apiVersion": "v1", "kind": "End"}`) // kubectl prints nothing between objects
		}
	}
	check(os.WriteFile("live.json", listed.Bytes(), 0o600))
	printed := run(programs+"/kubernetes/kubectl", "patch", "--local", "--filename=live.json", "--type=merge",
		"--patch={}", "--output=yaml", "--show-managed-fields")
	for _, row := range printable {
		row["yaml"], printed, _ = strings.Cut(printed, "apiVersion: v1\nkind: End\n")
	}
	listed.Reset()
	for _, row := range live {
		check(json.NewEncoder(&listed).Encode(row))
	}
	write("objects.jsonl.gz", listed.Bytes())
	write("history.jsonl.gz", history.Bytes())
}

// isStoredAs reads the API version at the start of protobuf or JSON. Our encrypted and CBOR objects have only one.
func isStoredAs(value []byte, version string) bool {
	head := string(value[:min(len(value), 100)])
	return strings.Contains(head, "\n"+string(protowire.AppendString(nil, version))) ||
		strings.Contains(head, `"apiVersion":"`+version+`"`) ||
		strings.HasPrefix(head, "k8s:enc:") || strings.HasPrefix(head, "\xd9\xd9\xf7")
}

// everyVersion watches all resources from the first revision. It returns the objects by revision and API version.
func everyVersion() map[string]map[string]json.RawMessage {
	trusted := x509.NewCertPool()
	trusted.AppendCertsFromPEM(must(os.ReadFile("certs/apiserver.crt")))
	client := http.Client{Timeout: patience, Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: trusted}}}
	get := func(path string) []byte {
		request := must(http.NewRequest("GET", "https://127.0.0.1:"+variables["port"]+path, nil))
		request.Header.Set("Authorization", "Bearer "+token)
		response := must(client.Do(request))
		defer response.Body.Close()
		return must(io.ReadAll(response.Body))
	}
	served := map[string]map[string]json.RawMessage{}
	var watches sync.WaitGroup
	var serving sync.Mutex
	for _, version := range strings.Fields(run(programs+"/kubernetes/kubectl", "api-versions")) {
		path := strings.Replace("/apis/"+version, "/apis/v1", "/api/v1", 1)
		var group struct {
			Resources []struct {
				Name  string
				Verbs []string
			}
		}
		check(json.Unmarshal(get(path), &group))
		for _, resource := range group.Resources {
			if !slices.Contains(resource.Verbs, "watch") {
				continue
			}
			watches.Go(func() {
				events := get(path + "/" + resource.Name + "?watch=true&resourceVersion=1&timeoutSeconds=10")
				serving.Lock()
				defer serving.Unlock()
				for line := range bytes.Lines(events) {
					var event struct{ Object json.RawMessage }
					var head struct {
						Metadata struct{ ResourceVersion string }
					}
					check(json.Unmarshal(line, &event))
					check(json.Unmarshal(event.Object, &head))
					if served[head.Metadata.ResourceVersion] == nil {
						served[head.Metadata.ResourceVersion] = map[string]json.RawMessage{}
					}
					served[head.Metadata.ResourceVersion][version] = event.Object
				}
			})
		}
	}
	watches.Wait()
	return served
}
