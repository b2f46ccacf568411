// SPDX-License-Identifier: Apache-2.0

package repocheck

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// entryPoints maps the path prefixes of the files that handle admin input to the interface they implement.
var entryPoints = map[string]string{
	"gateway/web/staff/":       "the pages",
	"cmd/refdesk/":             "the command line",
	"cmd/internal/node/":       "the command line",
	"gateway/console/":         "XMPP clients",
	"gateway/xmpp/":            "XMPP clients",
	"gateway/ops/importer/faq": "the FAQ importer",
	"gateway/ops/adminops/":    "gateway/ops/adminops",
}

// operationOwners maps packages of shared operations to the commands that no entry point may build.
// The patterns cover future commands too.
var operationOwners = map[string]*regexp.Regexp{
	"gateway/ops/faqops": regexp.MustCompile(`^(Set|Delete|Import|Undo|Propose|Discard|Restore|Purge|Feature|Rename)FAQ|^(Add|Dismiss|Restore)Phrasing$`),
	"gateway/ops/ticketops": regexp.MustCompile(
		`Ticket|Entry|Draft|UndoReply|Forward|WithFiles|^AddNote$|Spam|^(ContactPatron|ConfirmMailArrived|SetTicketTyping|DismissOverlooked)$`),
}

// allowedDuplicates lists the files that may build a command that another entry point, gateway/ops/adminops
// or one of operationOwners also builds, with the reason.
var allowedDuplicates = map[string]string{
	"cmd/internal/node/configsync/configsync.go SetSetting":      "replicates already validated configuration changes",
	"cmd/internal/node/configsync/sites.go ChangeSites":          "likewise",
	"cmd/internal/node/adminapi/faqs.go SetSavedReply":           "seed data for init and the demo; not reachable from the CLI",
	"cmd/internal/node/adminapi/staff.go SetWebPassword":         "likewise",
	"cmd/internal/node/adminapi/sample_faqs.go FeatureFAQ":       "likewise",
	"cmd/internal/node/adminapi/sample_faqs.go SetFAQ":           "likewise",
	"cmd/internal/node/adminapi/sample_forward.go ForwardTicket": "likewise",
	"cmd/internal/node/adminapi/sample_staff.go SetStaffProfile": "likewise",
	"cmd/internal/node/adminapi/export.go RecordAccess":          "each entry point audits its own reads",
	"cmd/internal/node/adminapi/patrons.go RecordAccess":         "likewise",
	"cmd/refdesk/rota.go SetRota":                                "it carries the shifts to the node, which gives them to Manager.SetRota",
	"gateway/web/staff/statistics/feed.go SetSetting":            "a secret that only this page generates",
	"cmd/internal/node/replica/health_state.go SetSetting":       "state of the health checks; not reachable from the CLI",
}

// commandBuilders maps each log command to the entry point files that construct it.
func commandBuilders(t *testing.T) map[string][]string {
	commands := map[string]bool{}
	for _, c := range desk.Commands() {
		commands[reflect.TypeOf(c).Elem().Name()] = true
	}

	builders := map[string][]string{}
	eachSourceFile(t, func(name string, text []byte) {
		if entryPointOf(name) == "" || !isProductionGo(name) || slices.Contains(testOnly(), filepath.Dir(name)) {
			return
		}

		f, err := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}

		for n := range ast.Preorder(f) {
			literal, ok := n.(*ast.CompositeLit)
			if !ok {
				continue
			}

			s, ok := literal.Type.(*ast.SelectorExpr)
			isCommand := ok && fmt.Sprint(s.X) == "desk" && commands[s.Sel.Name]
			if isCommand && !slices.Contains(builders[s.Sel.Name], name) {
				builders[s.Sel.Name] = append(builders[s.Sel.Name], name)
			}
		}
	})

	return builders
}

func entryPointOf(file string) string {
	for folder, entryPoint := range entryPoints {
		if strings.HasPrefix(file, folder) {
			return entryPoint
		}
	}
	return ""
}

// A command built by the CLI or gateway/ops/adminops must not be built by any other entry point, and one
// of operationOwners by none. The web pages and XMPP clients may share the chat commands, which the
// domain validates fully.
func TestAdminOperationsAreNotDuplicated(t *testing.T) {
	unused := maps.Clone(allowedDuplicates)
	for command, in := range commandBuilders(t) {
		by := map[string]bool{}
		for _, file := range in {
			delete(unused, file+" "+command)
			if allowedDuplicates[file+" "+command] == "" {
				by[entryPointOf(file)] = true
			}
		}

		for owner, owns := range operationOwners {
			if len(by) > 0 && owns.MatchString(command) {
				t.Errorf("desk.%s is built in %s; move it to %s", command, strings.Join(in, " and "), owner)
			}
		}
		if len(by) > 1 && (by["the command line"] || by["gateway/ops/adminops"]) {
			t.Errorf("desk.%s is built in %s; move it to an adminops.Manager method that every entry point calls",
				command, strings.Join(in, " and "))
		}
	}

	for entry := range unused {
		t.Errorf("%s: the file no longer builds this command; remove it from allowedDuplicates", entry)
	}
}
