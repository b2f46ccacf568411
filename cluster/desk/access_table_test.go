// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

var updateGolden = flag.Bool("update", false, "rewrite the golden files; the encodings of released records and commands must not change")

// askers are the kinds of staff in the permission tables. Everything that they try belongs to the
// department north, of the library north.
var askers = []struct{ account, heading string }{
	{"tom", "trainees"}, {"nils", "operators"}, {"nora", "leads"}, {"mia", "other departments' leads"}, {"sue", "other libraries' leads"}, {"ada", "admins"},
}

// The askers that tests refer to individually.
const otherDepartment, otherLibrary = 3, 4

// The fixture's records. Olga is an operator of the department north.
const waitingChat, olgasChat, missedChat, aTicket, otherTicket = 1, 2, 3, 4, 5

// rightsDesk is the desk on which operations are attempted.
type rightsDesk struct {
	t     *testing.T
	state *desktest.Memory
	now   desk.Time
}

func (s *rightsDesk) try(by desk.Actor, c desk.Command) error {
	_, _, err := desk.Apply(s.state, desk.Envelope{Request: desk.Request{Actor: by, Command: c}, Stamp: s.now})
	if refusal := new(desk.Error); err != nil && !errors.As(err, &refusal) {
		s.t.Fatalf("command %s returned %v, want nil or a *desk.Error", typeName(c), err)
	}
	return err
}

// setupCommand is a command that sets up an operation.
type setupCommand struct {
	by desk.Actor
	do desk.Command
}

// newRightsDesk sets up three libraries, or for library "" the same departments without any.
func newRightsDesk(t *testing.T, library string) *rightsDesk {
	t.Helper()
	s := &testStore{Store: desktest.NewCurrentStore(), t: t}
	must(t, s.Consortium())
	s.do(byAdmin, &desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps"}})
	if library == "" {
		s = withoutLibraries(s)
	} else {
		s.do(byAdmin, &desk.SetLibrary{Library: northLibrary()})
	}

	for _, p := range []desk.Staff{
		employee("olga", desk.RoleOperator, "north"), employee("nina", desk.RoleOperator, "north"), employee("tom", desk.RoleTrainee, "north"),
		employee("mia", desk.RoleLead, "maps"), employee("ada", desk.RoleAdmin),
	} {
		s.do(byAdmin, &desk.SetStaff{Staff: p, New: true})
	}

	connect(t, s, "olga", "nina")
	for _, patron := range []string{"p1", "p2", "p3"} {
		s.openNorthChat(patron)
	}

	s.do(staffOf("olga"), &desk.ClaimChat{Chat: olgasChat})
	s.do(desk.PatronActor("p3"), &desk.LeaveChat{Chat: missedChat})
	for _, a := range askers { // later, so that no chat has rung for them
		connect(t, s, a.account)
	}

	s.ingest("ida@patron.example", "north")
	s.ingest("joe@patron.example", "north")
	s.do(byAdmin, &desk.SetFAQ{FAQ: feesFAQ(library)})
	s.do(node, &desk.CountFAQMiss{Query: "fines", Library: library})
	out := &rightsDesk{t: t, now: s.Now()}
	must(t, s.Read(func(src desk.ReadTx) error { out.state = src.(*desktest.Memory); return nil }))
	return out
}

// attempt attempts an operation on a copy of the desk, even if a setup command fails.
func (s rightsDesk) attempt(me desk.Actor, d operation) error {
	s.state = s.state.Clone()
	var refused error
	for _, x := range d.before {
		if x.do == nil {
			s.now = s.now.Add(2 * time.Minute)
		} else if x.do == timers.do {
			for _, timer := range desk.NextTimer(s.state, 100) {
				must(s.t, s.try(node, &desk.FireTimer{Timer: timer}))
			}
		} else if err := s.try(x.by, x.do); err != nil && refused == nil {
			refused = fmt.Errorf("%s, which prepares it: %w", typeName(x.do), err)
		}
	}

	if undo, ok := d.do.(*desk.UndoTicketChange); ok { // it names the change that was just made
		d.do = &desk.UndoTicketChange{Ticket: undo.Ticket, Seq: desk.CurrentCursor(s.state).Seq}
	}

	err := s.try(me, d.do)
	if err != nil && refused != nil {
		return refused
	}
	return err
}

// tryAll returns who may perform each operation, keyed by its description. An operation that no one
// may perform, or that fails for a reason other than permissions, proves nothing.
func tryAll(t *testing.T, library string) map[string][]bool {
	t.Helper()
	s := newRightsDesk(t, library)
	may := map[string][]bool{}
	for _, a := range askers {
		for _, group := range operations(a.account, library) {
			for _, d := range group.operations {
				if library == "" && d.libraries {
					continue
				}

				err := s.attempt(staffOf(a.account), d)
				if err != nil && !slices.ContainsFunc([]desk.ErrorCode{desk.NotAllowed, desk.NotFound, desk.Conflict}, func(c desk.ErrorCode) bool { return errors.Is(err, &desk.Error{Code: c}) }) {
					t.Errorf("%q as %s: %v. Give it values that the desk accepts.", d.words, a.heading, err)
				}

				may[d.words] = append(may[d.words], err == nil)
				if len(may[d.words]) == len(askers) && !slices.Contains(may[d.words], true) && s.attempt(staffOf("olga"), d) != nil {
					t.Errorf("%q: nobody can do it, not even Olga (%v). Give it values that the desk accepts.", d.words, s.attempt(staffOf("olga"), d))
				}
			}
		}
	}

	return may
}

// permissionSummary lists the rows of docs/admin/permissions.md. The operations of a row must all be
// allowed to the same roles.
var permissionSummary = []struct {
	task       string
	operations []string
}{
	{"Claim, answer, transfer and close chats", []string{
		"claim a waiting chat", "reply in their own chat", "transfer their chat", "close their chat",
		"create a ticket from their chat",
	}},
	{"Record a question", []string{"record a question"}},
	{"Edit personal saved replies", []string{"change their own saved replies"}},
	{"Join, tag or redact a colleague's chat", []string{
		"join or watch a colleague's chat", "tag a colleague's chat", "redact text in a colleague's chat",
	}},
	{"Dismiss missed chats, and look up their patrons", []string{"write to the patron of a missed chat", "dismiss a missed chat"}},
	{"Read, answer and assign tickets", []string{"read a ticket", "reply to a ticket", "assign or transfer a ticket"}},
	{"Ban patrons and lift bans", []string{
		"end their chat and ban its patron", "lift a ban of one of the department's patrons",
	}},
	{"Edit opening hours, tags and the rota", []string{
		"change the department's name, hours, tags and texts", "edit the rota",
	}},
	{"Edit the widget and custom fields", []string{"edit the widget", "add or edit a custom field"}},
	{"Edit FAQs and shared saved replies", []string{"write an FAQ", "write a shared saved reply"}},
	{"Import chats, tickets, FAQs and patrons", []string{
		"import chats and tickets", "import FAQs", "replace the patron directory",
	}},
	{"Edit allowed websites and desk-wide synonyms", []string{"add an allowed website", "change the synonyms"}},
	{"Add and disable staff", []string{"add a colleague", "disable a colleague"}},
	{"Reset colleagues' passwords and two-factor authentication", []string{
		"create a password reset link for a colleague", "turn off a colleague's two-factor authentication",
	}},
	{"Add departments and set retention periods", []string{
		"add a department", "change who else answers the department, and its retention period",
	}},
	{"Manage settings, mail accounts, webhooks and nodes", []string{
		"change a setting", "add or change a mail account", "add a webhook", "remove a node",
	}},
	{"Erase patron data", []string{"erase a chat, a ticket or a person"}},
}

// permissionCells returns one table cell per asker, from the results in a consortium and on a desk
// without libraries. single is nil for an operation that needs libraries.
func permissionCells(shared, single []bool) []string {
	cells := make([]string, len(shared))
	for i, allowed := range shared {
		differs := single != nil && i != otherLibrary && single[i] != allowed
		switch {
		case differs && allowed:
			cells[i] = "Consortium only"
		case differs:
			cells[i] = "Single library only"
		case allowed:
			cells[i] = "Yes"
		default:
			cells[i] = "–"
		}
	}

	return cells
}

// tableRow formats a row of a Markdown table, capitalising each cell.
func tableRow(first string, cells []string) string {
	var row strings.Builder
	for _, cell := range append([]string{first}, cells...) {
		letter, size := utf8.DecodeRuneInString(cell)
		fmt.Fprintf(&row, "| %c%s ", unicode.ToUpper(letter), cell[size:])
	}
	return row.String() + "|\n"
}

func tableHeader(first string, headings []string) string {
	return "\n" + tableRow(first, headings) + strings.Repeat("| --- ", len(headings)+1) + "|\n"
}

// summaryTable renders permissionSummary for admins and the department's own staff.
func summaryTable(t *testing.T, headings []string, cells map[string][]string) string {
	t.Helper()
	own := func(row []string) []string { return slices.Concat(row[:otherDepartment], row[otherLibrary+1:]) }

	var out strings.Builder
	out.WriteString(tableHeader("Task", own(headings)))
	for _, row := range permissionSummary {
		first := cells[row.operations[0]]
		for _, name := range row.operations {
			if cells[name] == nil {
				t.Fatalf("summary row %q names the unknown operation %q", row.task, name)
			}
			if got, want := own(cells[name]), own(first); !slices.Equal(got, want) {
				t.Errorf("summary row %q, operation %q: got %q, want %q", row.task, name, got, want)
			}
		}
		out.WriteString(tableRow(row.task, own(first)))
	}

	return out.String()
}

// assertPermissionsPage compares the generated part of a page with want. With -update it rewrites
// that part instead.
func assertPermissionsPage(t *testing.T, page, want string) {
	t.Helper()
	const update = "go test ./cluster/desk -run RightsTable -update"
	const marker = "<!-- generated by " + update + " -->\n"
	const endMarker = "\n<!-- end of generated tables -->\n"

	path := filepath.Join("../..", page)
	head, rest, _ := strings.Cut(string(must1(os.ReadFile(path))), marker)

	// Without an end marker, the generated part runs to the end of the page.
	got, _, _ := strings.Cut(rest, endMarker)
	tail := rest[len(got):]

	if *updateGolden {
		must(t, os.WriteFile(path, []byte(head+marker+want+tail), 0o644))
		return
	}

	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s differs from the desk (-want +got):\n%s\nIf the desk is right, run: %s", page, diff, update)
	}
}

// TestRightsTable attempts every operation as each kind of staff, and compares the results with the
// golden file and the manual's summary.
func TestRightsTable(t *testing.T) {
	shared := tryAll(t, "north")
	single := tryAll(t, "")

	var headings []string
	for _, a := range askers {
		headings = append(headings, a.heading)
	}

	var out strings.Builder
	cells := map[string][]string{}
	for _, group := range operations("", "") {
		fmt.Fprintf(&out, "\n## %s\n%s", group.title, tableHeader("Operation", headings))
		for _, d := range group.operations {
			if len(shared[d.words]) != len(askers) {
				t.Fatalf("two operations are called %q", d.words)
			}

			cells[d.words] = permissionCells(shared[d.words], single[d.words])
			out.WriteString(tableRow(d.words, cells[d.words]))

			if shared[d.words][otherLibrary] && !group.open {
				t.Errorf("a lead of another library can %s. Have the command name its department or library to authorize.", d.words)
			}
			if shared[d.words][otherDepartment] && group.department {
				t.Errorf("a lead of another department can %s. Have the command name its department to authorize.", d.words)
			}
		}
	}

	out.WriteString("\n## What no member of staff can do\n\n")
	for _, group := range notForStaff() {
		fmt.Fprintf(&out, "- %s\n", group.words)
	}

	assertPermissionsPage(t, "cluster/desk/testdata/permissions.md", out.String())
	assertPermissionsPage(t, "docs/admin/permissions.md", summaryTable(t, headings, cells))
}

// TestRightsTableHasEveryCommand also sends what only patrons and nodes do, as each kind of colleague.
func TestRightsTableHasEveryCommand(t *testing.T) {
	s := newRightsDesk(t, "north")
	known := map[string]bool{}
	for _, group := range operations("", "") {
		for _, d := range group.operations {
			known[typeName(d.do)] = true
		}
	}

	for _, group := range notForStaff() {
		for _, c := range group.commands {
			known[typeName(c)] = true
			for _, a := range askers {
				err := s.attempt(staffOf(a.account), operation{do: c})
				if !errors.Is(err, &desk.Error{Code: desk.NotAllowed}) && !errors.Is(err, &desk.Error{Code: desk.NotFound, Field: "chat"}) {
					t.Errorf("%s as %s: %v, want a refusal of the right", typeName(c), a.heading, err)
				}
			}
		}
	}

	for name := range listedCommands(t) {
		if !known[name] {
			t.Errorf("%s has no row in access_operations_test.go. If only nodes or patrons send it, add &desk.%[1]s{} to notForStaff. Otherwise add "+
				"can(\"what it does, in a librarian's words\", &desk.%[1]s{…}) to deeds, and run: go test ./cluster/desk -run RightsTable -update", name)
		}
	}
}

// objectless lists, by reason, the functions that check a lead's or staff permission without an
// object.
var objectless = map[string][]string{
	"all colleagues can write to each other and upload files": {"SendDirectMessage.apply", "SendStanza.apply", "RequestHelp.apply", "AddFile.apply", "state.ownUpload"},
	"it changes only what is the actor's own":                 {"UndoChat.apply", "UseSavedReply.apply", "StartPractice.apply", "RecordAccess.apply"},
	"it checks the rights that the list of commands names":    {"state.run"},
	"anybody may refer a question to any department":          {"SaveNewTicketDraft.apply"},
	"it asks for the role first, and then names the object": {
		"state.authorizeFAQs", "MarkWrongPerson.apply", "ContactPatron.apply", "BeginImport.apply", "UndoImport.apply",
	},
}

// An empty object is only for the permissions of nodes and admins, which have no tenant scope.
func TestCommandsNameWhatTheyTouch(t *testing.T) {
	borderless := []string{"NodeOperations", "ManageDesk", "ManageStaff", "EraseRecords", "cmp.Or(row.Permission, ManageDesk)"} // settings are the whole desk's
	for name, permission := range listedCommands(t) {
		if permission != "varies" && !slices.Contains(borderless, permission) {
			t.Errorf("command.go: %s is listed with a right that has borders. Its apply has to authorize, and name what it touches.", name)
		}
	}

	listed := map[string]bool{}
	for _, names := range objectless {
		for _, name := range names {
			listed[name] = false
		}
	}

	for _, path := range must1(filepath.Glob("*.go")) {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		for _, decl := range must1(parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)).Decls {
			f, ok := decl.(*ast.FuncDecl)
			if !ok {
				continue
			}

			name := f.Name.Name
			if f.Recv != nil {
				name = strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*") + "." + name
			}

			if isRead := strings.HasPrefix(name, "Reader.") || strings.Contains(types.ExprString(f.Type), "(r Reader"); isRead {
				continue
			}

			for n := range ast.Preorder(f) {
				call, ok := n.(*ast.CallExpr)
				if !ok || !strings.HasSuffix(types.ExprString(call.Fun), ".authorize") || slices.Contains(borderless, types.ExprString(call.Args[0])) {
					continue
				}
				if object, ok := call.Args[len(call.Args)-1].(*ast.CompositeLit); !ok || len(object.Elts) > 0 {
					continue
				}
				if _, ok := listed[name]; !ok {
					t.Errorf("%s: %s authorizes with an empty object. Name the department, library or account that it touches, or list it in objectless.", path, name)
				}

				listed[name] = true
			}
		}
	}

	for name, found := range listed {
		if !found {
			t.Errorf("%s can leave the list objectless", name)
		}
	}
}

// withoutLibraries returns a new desk with the departments, calendars and staff of another. Removing the
// libraries would not do, because a removed one stays closed to the others.
func withoutLibraries(from *testStore) *testStore {
	s := &testStore{Store: desktest.NewCurrentStore(), t: from.t}
	departments := stored[desk.Department](from.Store, "department")
	for _, d := range departments { // first without their references to each other
		s.do(byAdmin, &desk.SetDepartment{Department: desk.Department{ID: d.ID, Name: d.Name}})
	}
	for _, d := range departments {
		s.do(byAdmin, &desk.SetDepartment{Department: *d})
	}

	for _, c := range stored[desk.Calendar](from.Store, "calendar") {
		s.do(node, &desk.SetCalendar{Calendar: *c})
	}
	for _, p := range stored[desk.Staff](from.Store, "staff") {
		s.do(byAdmin, &desk.SetStaff{Staff: *p, New: true})
	}
	return s
}

// stored returns the records of a table.
func stored[T any](s *desktest.Store, table desk.Table) (all []*T) {
	_ = s.Read(func(src desk.ReadTx) error { // the function returns no error
		for _, data := range src.Scan(table, desk.Range{}) {
			all = append(all, must1(desk.Decode(table, data)).(*T))
		}
		return nil
	})
	return all
}
