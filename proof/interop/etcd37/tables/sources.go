package main

import (
	"context"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"

	"google.golang.org/grpc/status"
)

// source returns the text of packages, without their tests, in the release that a folder beside this module's pins.
func source(folder string, packages ...string) string {
	arguments := []string{"list", "-C", "../" + folder, "-f", "{{range .GoFiles}}{{println (print $.Dir `/` .)}}{{end}}"}
	var text strings.Builder
	for file := range strings.Lines(string(must(exec.Command("go", append(arguments, packages...)...).Output()))) {
		text.Write(must(os.ReadFile(strings.TrimSpace(file))))
	}
	return text.String()
}

func find(pattern, text string) [][]string {
	return regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1)
}

// flags lists the server's flags, with the release that removed each. Its help leaves some out, and names no types.
func flags() (rows table) {
	lists := map[string]string{"Uint32Value": "uint32", "StringsValue": "string list",
		"UniqueStringsValue": "unique string list", "UniqueURLsWithExceptions": "unique url list"}
	seen := map[string]bool{}
	for _, release := range [][2]string{{"etcd37", "-"}, {"etcd36", "3.7"}, {"etcd35", "3.6"}} {
		add := func(name, kind string) {
			if !seen[name] {
				rows.add(name, kind, "-", "-", "-", "-", "-", release[1])
			}
			seen[name] = true
		}
		text := source(release[0], "go.etcd.io/etcd/server/v3/embed", "go.etcd.io/etcd/server/v3/etcdmain")
		for _, flag := range find(`\bfs\.(\w*)Var\(\s*(?:flags\.New(\w+)\(.*?\)|&?[\w.]+),\s*"([\w-]+)"`, text) {
			kind := strings.ToLower(flag[1]) + lists[flag[2]]
			if strings.Contains(flag[0], `"*", "*"`) {
				kind += " or *"
			}
			add(flag[3], kind)
		}
		for _, flag := range find(`FlagName += "([\w-]+)"`, text) {
			add(flag[1], "string")
		}
		for _, flag := range find(`(?m)^\s*"(.+)",`, find(`ignored = \[\]string\{[^}]*`, text)[0][0]) {
			add(flag[1], "ignored")
		}
	}
	return rows
}

// refusals lists the texts of errors. One to which etcd gives no code reaches a client as Unknown.
func refusals() (rows table) {
	const literal = `("(?:[^"\\]|\\.)*"|` + "`[^`]*`" + `)\)`
	text := source("etcd37", "go.etcd.io/etcd/api/v3/v3rpc/rpctypes", "go.etcd.io/etcd/client/v3/concurrency",
		"go.etcd.io/etcd/server/v3/etcdserver/...", "go.etcd.io/etcd/server/v3/auth", "go.etcd.io/etcd/server/v3/lease",
		"go.etcd.io/raft/v3", "golang.org/x/crypto/bcrypt")
	// The server hands a few errors on in the form that is meant for clients, which has lost its code.
	lost := map[string]bool{}
	for _, name := range find(`: +rpctypes\.(Err\w+),`, text) {
		for _, declared := range find(`\b`+name[1]+` += Error\((\w+)\)`, text) {
			lost[declared[1]] = true
		}
	}
	coded := map[string]bool{}
	for _, found := range find(`(?:(\w+) += )?status\.(?:Errorf?|New)\(codes\.(\w+), `+literal, text) {
		if !lost[found[1]] {
			coded[found[3]] = true
			rows.add("-", found[2], must(strconv.Unquote(found[3])))
		}
	}
	for _, found := range find(`errors\w*\.New\(`+literal, text) {
		if !coded[found[1]] {
			rows.add("-", "Unknown", must(strconv.Unquote(found[1])))
		}
	}
	for _, ended := range []error{context.Canceled, context.DeadlineExceeded} {
		rows.add("-", status.FromContextError(ended).Code(), ended)
	}
	return rows
}
