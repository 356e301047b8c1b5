// Command unmarshal reports how etcd 3.6 decodes messages. Package records describes the protocol.
package main

import (
	"log"
	"reflect"

	"binnacle/interop/records"
	"github.com/gogo/protobuf/proto"
	registry "github.com/golang/protobuf/proto"
	_ "go.etcd.io/etcd/api/v3/etcdserverpb" // registers the messages
)

// generated is the interface shared by gogo's generated messages.
type generated interface {
	proto.Message
	Marshal() ([]byte, error)
	Unmarshal([]byte) error
}

// Decodes with the generated method, as the server does. Unknown fields are dropped only for re-encoding.
func decode(name string, record []byte) ([]byte, bool) {
	message := reflect.New(registry.MessageType(name).Elem()).Interface().(generated)
	if err := message.Unmarshal(record); err != nil {
		return nil, false
	}
	proto.DiscardUnknown(message)
	again, err := message.Marshal()
	if err != nil {
		log.Fatal(err)
	}
	return again, true
}

func main() {
	records.Answer(decode)
}
