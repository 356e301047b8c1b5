// Command tables writes what the pinned modules define into the directory that its argument names: messages, methods,
// metrics, flags and errors. A column that no test reads holds "-". It runs in the folder of its module.
package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// A table holds its rows, with tabs between the cells.
type table []string

func (t *table) add(cells ...any) {
	*t = append(*t, fmt.Sprintf(strings.Repeat("\t%v", len(cells)), cells...)[1:])
}

func (t table) write(name, columns string) {
	slices.Sort(t)
	text := strings.ReplaceAll(columns, " ", "\t") + "\n" + strings.Join(slices.Compact(t), "\n") + "\n"
	must(0, os.WriteFile(filepath.Join(os.Args[1], name), []byte(text), 0o644))
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func main() {
	messages, methods := protocol()
	messages.write("messages.tsv", "package message field number type syntax - -")
	methods.write("rpcs.tsv", "service method kind - - - - routes")
	metrics().write("metrics.tsv", "name type labels - buckets")
	flags().write("flags.tsv", "flag type - - - - - removed")
	refusals().write("errors.tsv", "- code message")
}
