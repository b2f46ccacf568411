// SPDX-License-Identifier: Apache-2.0

package repocheck

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// doors are the folders whose code reads what admins and leads type.
var doors = map[string]string{
	"gateway/web/staff/": "the pages", "cmd/refdesk/": "the command line", "cmd/internal/node/": "the command line", "gateway/console/": "chat programs",
	"gateway/manage/": "gateway/manage",
}

// noDeeds names the files that make a command although another door or gateway/manage does, and says why that is no second way to do a deed.
var noDeeds = map[string]string{
	"cmd/internal/node/configsync/configsync.go SetSetting": "a node passes on what has changed in its file, which was checked when it was read",
	"cmd/internal/node/configsync/sites.go ChangeSites":     "likewise",
	"cmd/internal/node/adminapi/faqs.go SetFAQ":             "what a new desk and the demo begin with; no command leads here",
	"cmd/internal/node/adminapi/faqs.go SetCanned":          "likewise",
	"cmd/internal/node/adminapi/staff.go SetWebPassword":    "likewise",
	"cmd/internal/node/adminapi/export.go NoteAccess":       "each door notes what it has shown",
	"cmd/internal/node/adminapi/patrons.go NoteAccess":      "likewise",
	"cmd/refdesk/rota.go SetRota":                           "it carries the shifts to the node, which gives them to Manager.SetRota",
	"gateway/web/staff/admin/figures_feed.go SetSetting":    "a secret that only its page makes",
}

// commandsMade returns the files that make each command of the log, among those that are a door's.
func commandsMade(t *testing.T) map[string][]string {
	commands := map[string]bool{}
	list, err := os.ReadFile(filepath.Join(root(t), "cluster/desk/command.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, found := range regexp.MustCompile(`&(\w+)\{\}`).FindAllStringSubmatch(string(list), -1) {
		commands[found[1]] = true
	}
	made := map[string][]string{}
	files(t, func(name string, text []byte) {
		if doorOf(name) == "" || filepath.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
			return
		}
		f, err := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for n := range ast.Preorder(f) {
			if literal, ok := n.(*ast.CompositeLit); ok {
				if s, ok := literal.Type.(*ast.SelectorExpr); ok && fmt.Sprint(s.X) == "desk" && commands[s.Sel.Name] && !slices.Contains(made[s.Sel.Name], name) {
					made[s.Sel.Name] = append(made[s.Sel.Name], name)
				}
			}
		}
	})
	return made
}

func doorOf(file string) string {
	for folder, door := range doors {
		if strings.HasPrefix(file, folder) {
			return door
		}
	}
	return ""
}

// TestEachDeedIsDoneOnce: a command that the command line makes, or gateway/manage, is made by no other door. The pages and chat programs
// share the commands for working on chats and tickets, which are no deeds of admins: there the desk does all the checking.
func TestEachDeedIsDoneOnce(t *testing.T) {
	unused := maps.Clone(noDeeds)
	for command, in := range commandsMade(t) {
		by := map[string]bool{}
		for _, file := range in {
			if delete(unused, file+" "+command); noDeeds[file+" "+command] == "" {
				by[doorOf(file)] = true
			}
		}
		if len(by) > 1 && (by["the command line"] || by["gateway/manage"]) {
			t.Errorf("desk.%s is made in %s. Make it one method of manage.Manager, which each door calls.", command, strings.Join(in, " and "))
		}
	}
	for entry := range unused {
		t.Errorf("%s: that file makes no such command; take it off the list", entry)
	}
}

// TestSettings holds the table in docs/settings.md against the desk's.
func TestSettings(t *testing.T) {
	var b strings.Builder
	b.WriteString("| name | what it is | takes | default | page |\n| --- | --- | --- | --- | --- |\n")
	pages := map[string]string{
		"": "", "/nodes": "*Nodes*", "/departments": "*Departments*", "/libraries": "*Libraries*", "/urgent": "*Urgent*", "/widget": "*Chat button*", "/devices#alerts": "*Your account*",
		"/mail-accounts": "*Mail accounts*", "/people": "*People*", "/bans#campus": "*Bans*",
	}
	for _, s := range desk.Settings() {
		page, known := pages[s.Page]
		if !known {
			t.Errorf("%s: add the name of the page %s to the list in this test", s.Name, s.Page)
		}
		usual := s.Usual
		if usual == "" {
			usual = desk.SettingOff
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s | %s | %s |\n", s.Name, s.Does, s.Bounds(), usual, page)
	}
	fresh(t, filepath.Join(root(t), "docs/settings.md"),
		"<!-- settings: made by cmd/internal/repocheck, go test ./cmd/internal/repocheck -run Settings -update -->\n", "<!-- end of settings -->", b.String())
}
