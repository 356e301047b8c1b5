package main

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"reflect"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.etcd.io/etcd/server/v3/embed"
	_ "go.etcd.io/etcd/server/v3/etcdmain" // registers the metrics of the proxy too, as the server's program does
)

const labelsMax = 8

// metrics lists every family that a running member has registered, even those that a scrape shows only after an event.
func metrics() (rows table) {
	config := embed.NewConfig()
	config.Dir, config.Metrics, config.LogLevel = must(os.MkdirTemp("", "tables")), "extensive", "error"
	defer os.RemoveAll(config.Dir)
	config.ListenClientUrls = []url.URL{{Scheme: "http", Host: "127.0.0.1:0"}}
	config.ListenPeerUrls = config.ListenClientUrls
	member := must(embed.StartEtcd(config))
	defer member.Server.HardStop()
	<-member.Server.ReadyNotify()
	// Its gRPC server, which has metrics of its own, exists once the port answers.
	client := http.Client{Timeout: time.Minute}
	must(client.Get("http://" + member.Clients[0].Addr().String() + "/version")).Body.Close()

	// The registry has no method that lists its collectors.
	field := reflect.ValueOf(prometheus.DefaultRegisterer).Elem().FieldByName("collectorsByID")
	for _, collector := range *(*map[uint64]prometheus.Collector)(field.Addr().UnsafePointer()) {
		// Gives a vector one series. It refuses every number of labels but its own.
		create := reflect.ValueOf(collector).MethodByName("GetMetricWithLabelValues")
		for count := 1; create.IsValid() && count <= labelsMax; count++ {
			create.CallSlice([]reflect.Value{reflect.ValueOf(make([]string, count))})
		}
	}
	for _, family := range must(prometheus.DefaultGatherer.Gather()) {
		var labels, bounds []string
		for _, label := range family.Metric[0].Label {
			labels = append(labels, label.GetName())
		}
		for _, bucket := range family.Metric[0].GetHistogram().GetBucket() {
			bounds = append(bounds, fmt.Sprint(bucket.GetUpperBound()))
		}
		kind := strings.ToLower(family.GetType().String())
		rows.add(family.GetName(), kind, cmp.Or(strings.Join(labels, ","), "-"), "-", cmp.Or(strings.Join(bounds, ","), "-"))
	}
	return rows
}
