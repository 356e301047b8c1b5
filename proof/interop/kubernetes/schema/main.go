// Command schema writes the table by which lib/kubernetes decodes protobuf. It reads the struct tags of the Kubernetes
// modules that go.mod pins, because JSON names, embedding and omitted values are not in their .proto files.
//
//	cd proof/interop/kubernetes && go run ./schema
package main

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"log"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

const table = "../../../lib/kubernetes/src/main/resources/io/binnacle/kubernetes/schema.txt"

const header = `# Made by proof/interop/kubernetes/schema from k8s.io/api and k8s.io/apimachinery %s
# (The Kubernetes Authors, Apache License 2.0). Do not edit.
#
# A message, then its fields: number, JSON name ("-" if embedded), type, and the Go tag that omits it.
# A type may begin with * (pointer), [] (list) or {} (map with text keys).
`

const machinery = "k8s.io/apimachinery/pkg/"

// The types that the decoder knows by name.
var leaves = map[string]string{
	"string": "string", "bool": "bool", "int32": "int", "int64": "int",
	machinery + "types.UID":               "string",
	machinery + "types.NodeName":          "string",
	machinery + "apis/meta/v1.Time":       "time",
	machinery + "apis/meta/v1.MicroTime":  "microtime",
	machinery + "apis/meta/v1.FieldsV1":   "json",
	machinery + "runtime.RawExtension":    "json",
	machinery + "api/resource.Quantity":   "quantity",
	machinery + "util/intstr.IntOrString": "intorstring",
}

// A type's declaration, and the file that gives its identifiers their meaning.
type declaration struct {
	pkg  string
	file *ast.File
	expr ast.Expr
}

var (
	declarations = map[string]declaration{} // by import path and name
	ownJSON      = map[string]bool{}        // the types with a MarshalJSON method
	groups       = map[string]string{}      // by import path
	messages     = map[string]string{}      // the table's rows, by message
)

func main() {
	log.SetFlags(0)
	version := load("k8s.io/api", ".")
	load("k8s.io/apimachinery", "pkg/apis/meta/v1")
	for name, d := range declarations {
		if strings.HasPrefix(name, "k8s.io/api/") && embeds(d, "TypeMeta") && embeds(d, "ObjectMeta") {
			named(name)
		}
	}
	text := fmt.Sprintf(header, version)
	for _, name := range slices.Sorted(maps.Keys(messages)) {
		text += name + "\n" + messages[name]
	}
	check(os.WriteFile(table, []byte(text), 0o644))
}

// load reads the packages under a folder of a module, and returns the module's version.
func load(module, folder string) string {
	download := exec.Command("go", "mod", "download", "-json", module)
	download.Stderr = os.Stderr
	out, err := download.Output()
	if err != nil {
		log.Fatalf("download %s: %v\n%s", module, err, out)
	}
	var found struct{ Dir, Version string }
	check(json.Unmarshal(out, &found))
	check(fs.WalkDir(os.DirFS(found.Dir), folder, func(name string, _ fs.DirEntry, err error) error {
		handwritten := !strings.Contains(name, "generated") && !strings.HasSuffix(name, "_test.go")
		if err == nil && handwritten && strings.HasSuffix(name, ".go") {
			read(path.Join(module, path.Dir(name)), filepath.Join(found.Dir, name))
		}
		return err
	}))
	return found.Version
}

func read(pkg, name string) {
	file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
	check(err)
	ast.Inspect(file, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.TypeSpec:
			declarations[pkg+"."+n.Name.Name] = declaration{pkg, file, n.Type}
		case *ast.ValueSpec:
			if n.Names[0].Name == "GroupName" {
				groups[pkg] = unquote(n.Values[0].(*ast.BasicLit))
			}
		case *ast.FuncDecl:
			if n.Recv != nil && n.Name.Name == "MarshalJSON" {
				receiver := n.Recv.List[0].Type
				if star, ok := receiver.(*ast.StarExpr); ok {
					receiver = star.X
				}
				ownJSON[fmt.Sprint(pkg, ".", receiver)] = true
			}
			return false
		}
		return true
	})
}

func embeds(d declaration, name string) bool {
	s, ok := d.expr.(*ast.StructType)
	return ok && slices.ContainsFunc(s.Fields.List, func(f *ast.Field) bool {
		embedded, ok := f.Type.(*ast.SelectorExpr)
		return ok && f.Names == nil && embedded.Sel.Name == name
	})
}

// named returns the table's word for a declared type, and enters the messages that it needs.
func named(name string) string {
	if leaf, ok := leaves[name]; ok {
		return leaf
	}
	d, ok := declarations[name]
	if !ok || ownJSON[name] {
		log.Fatalf("%s has a form of its own: add it to leaves and to the decoder", name)
	}
	switch t := d.expr.(type) {
	case *ast.StructType:
		message := path.Join(groups[d.pkg], path.Base(d.pkg)) + strings.TrimPrefix(name, d.pkg)
		if _, entered := messages[message]; !entered {
			messages[message] = "" // it may contain itself
			messages[message] = rows(d, t)
		}
		return message
	case *ast.ArrayType:
		if d.typeOf(t) != "[]string" {
			log.Fatalf("%s is a named list of something else than text", name)
		}
		return "strings" // protobuf wraps a named list in a message
	}
	return d.typeOf(d.expr)
}

func (d declaration) typeOf(expr ast.Expr) string {
	switch t := expr.(type) {
	case *ast.StarExpr:
		return "*" + d.typeOf(t.X)
	case *ast.ArrayType:
		if fmt.Sprint(t.Elt) == "byte" {
			return "bytes"
		}
		return "[]" + strings.TrimPrefix(d.typeOf(t.Elt), "*")
	case *ast.MapType:
		return "{}" + d.typeOf(t.Value)
	case *ast.Ident:
		if leaf, ok := leaves[t.Name]; ok {
			return leaf
		}
		return named(d.pkg + "." + t.Name)
	case *ast.SelectorExpr:
		for _, imported := range d.file.Imports {
			pkg, alias := unquote(imported.Path), fmt.Sprint(t.X)
			if imported.Name == nil && path.Base(pkg) == alias || imported.Name != nil && imported.Name.Name == alias {
				return named(pkg + "." + t.Sel.Name)
			}
		}
	}
	log.Fatalf("%s: cannot resolve the type %v", d.pkg, expr)
	return ""
}

func rows(d declaration, s *ast.StructType) (text string) {
	for _, field := range s.Fields.List {
		if field.Tag == nil {
			continue
		}
		tag := reflect.StructTag(unquote(field.Tag))
		wire, options := strings.Split(tag.Get("protobuf"), ","), strings.Split(tag.Get("json"), ",")
		if len(wire) < 2 {
			continue // not stored, such as TypeMeta
		}
		name := options[0]
		if name == "" && field.Names == nil {
			name = "-"
		} else if name == "" {
			name = field.Names[0].Name
		}
		text += " " + wire[1] + " " + name + " " + d.typeOf(field.Type)
		for _, omission := range []string{"omitzero", "omitempty"} {
			if slices.Contains(options[1:], omission) {
				text += " " + omission
				break
			}
		}
		text += "\n"
	}
	return text
}

func unquote(literal *ast.BasicLit) string {
	text, err := strconv.Unquote(literal.Value)
	check(err)
	return text
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
