package main

import (
	"fmt"
	"regexp"
	"strings"

	"google.golang.org/genproto/googleapis/api/annotations"
	"google.golang.org/protobuf/proto"
	pr "google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
)

var spoken = regexp.MustCompile(`^(etcdserver|mvcc|auth|lease|membership|v3lock|v3election)pb/|^grpc.health.v1/|/rpc/status`)

// protocol lists the descriptors that are linked into etcd.
func protocol() (messages, methods table) {
	protoregistry.GlobalFiles.RangeFiles(func(file pr.FileDescriptor) bool {
		if spoken.MatchString(string(file.Package()) + "/" + file.Path()) {
			addTypes(&messages, file.Messages(), file.Enums())
			for i := range file.Services().Len() {
				addMethods(&methods, file.Services().Get(i))
			}
		}
		return true
	})
	return messages, methods
}

func addTypes(rows *table, messages pr.MessageDescriptors, enums pr.EnumDescriptors) {
	add := func(owner pr.Descriptor, name, number any, kind string) {
		file := owner.ParentFile()
		rows.add(file.Package(), owner.FullName()[len(file.Package())+1:], name, number, kind, file.Syntax(), "-", "-")
	}
	for i := range enums.Len() {
		values := enums.Get(i).Values()
		for j := range values.Len() {
			add(enums.Get(i), values.Get(j).Name(), values.Get(j).Number(), "enum value")
		}
	}
	for i := range messages.Len() {
		message := messages.Get(i)
		fields := message.Fields()
		if fields.Len() == 0 {
			add(message, "-", "-", "(message without fields)")
		}
		for j := 0; j < fields.Len() && !message.IsMapEntry(); j++ {
			add(message, fields.Get(j).Name(), fields.Get(j).Number(), declared(fields.Get(j)))
		}
		for j := range message.ReservedRanges().Len() {
			add(message, "-", message.ReservedRanges().Get(j)[0], "reserved number")
		}
		addTypes(rows, message.Messages(), message.Enums())
	}
}

func declared(field pr.FieldDescriptor) string {
	kind := field.Kind().String()
	if field.Message() != nil {
		kind = string(field.Message().FullName())
	} else if field.Enum() != nil {
		kind = "enum " + string(field.Enum().FullName())
	}
	switch {
	case field.IsMap():
		return fmt.Sprintf("map<%s,%s>", declared(field.MapKey()), declared(field.MapValue()))
	case field.ContainingOneof() != nil:
		return fmt.Sprintf("oneof %s: %s", field.ContainingOneof().Name(), kind)
	case field.IsList() || field.Syntax() == pr.Proto2:
		return field.Cardinality().String() + " " + kind
	}
	return kind
}

func addMethods(rows *table, service pr.ServiceDescriptor) {
	kinds := map[[2]bool]string{{}: "unary", {false, true}: "server-stream", {true, false}: "client-stream", {true, true}: "bidi"}
	for i := range service.Methods().Len() {
		method := service.Methods().Get(i)
		rule := proto.GetExtension(method.Options(), annotations.E_Http).(*annotations.HttpRule)
		routes := []string{rule.GetPost()}
		for _, other := range rule.GetAdditionalBindings() {
			routes = append(routes, other.GetPost())
		}
		kind := kinds[[2]bool{method.IsStreamingClient(), method.IsStreamingServer()}]
		rows.add(service.FullName(), method.Name(), kind, "-", "-", "-", "-", strings.Join(routes, " "))
	}
}
