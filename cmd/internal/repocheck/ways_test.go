// SPDX-License-Identifier: Apache-2.0

package repocheck

import (
	"fmt"
	"go/ast"
	"go/types"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// way is a reading list: the functions that something passes, in order.
type way struct {
	title string
	steps []step
}

// step is a stretch of a way within one file.
type step struct {
	pkg   string
	funcs string // separated by blanks; a method is Type.name
	// via is for a step that isn't called: another goroutine or process goes on there. It is a name that the step shares with one before it,
	// such as a queue, a command or the kind of an event. "-" is a fresh start, which nothing in the code leads to.
	via  string
	says string
}

func ways() []way {
	return []way{
		{"A command's way", []step{
			{"cluster/consensus", "Node.Do Node.attempt", "-", "This is `Store.Do`. A follower forwards the command to the leader (`cluster/peer`), and tries again if the leader changes."},
			{"cluster/consensus", "Node.propose proposals.queue", "", "The leader queues the command, and the caller waits."},
			{"cluster/consensus", "Node.appendBatches", "proposals", "The queued commands get the leader's time, and go into the raft log."},
			{"cluster/consensus", "stateMachine.ApplyBatch stateMachine.apply applyOne", "Extensions", "Once a majority has an entry, every node applies it. Records, events and the applied index go into one SQLite transaction (`cluster/store`)."},
			{"cluster/desk", "Apply", "", "A key that is known gets its earlier reply. Otherwise the command's own `apply` decides, writes records and emits events."},
			{"cluster/consensus", "stateMachine.publish", "", "Those who follow the events are woken."},
			{"cluster/consensus", "proposals.answer", "", "The caller gets the reply."},
			{"cluster/consensus", "Node.Follow", "topics", "This is `Store.Follow`: front ends read the new events."},
		}},
		{"A chat's way", []step{
			{"gateway/web/widget", "Service.postMessage Service.post", "-", "A patron's question has opened a chat (`chat.go` in `cluster/desk`), which has rung (`chat_ring.go`) and been taken (`chat_claim.go`). Their next message arrives, by POST or on the page's socket. Its key is the page's own ID for it, so a retry can't double it."},
			{"gateway/web/widget", "Service.commit", "", "`PostLine` goes a command's way. Only after that does the page show its ✓."},
			{"cluster/desk", "PostLine.apply state.patronLine state.patronSays state.addLine", "PostLine", "The chat reopens if it has to, and gets the line. The event `LinePosted` names it; events never carry text."},
			{"gateway", "Dispatcher.Run Dispatcher.dispatch", "-", "On each node, every event goes to the members of staff who are signed in there, if it concerns them."},
			{"gateway/xmpp/router", "member.HandleEvents member.handle", "", "The kind of the event says what to show."},
			{"gateway/xmpp/router", "member.deliverLine", "", "The line's text is read."},
			{"gateway/xmpp/router", "member.deliver", "", "Each chat program of the chat's owner gets it (`gateway/xmpp/c2s`)."},
			{"gateway/xmpp/router", "client.handleMessage client.messageToDesk", "-", "The owner replies to the chat's own address."},
			{"gateway/console", "Console.Handle commandContext.answer", "", "The text is a command such as `!close`, or it is meant for the patron."},
			{"gateway/console", "commandContext.sendToPatron commandContext.post", "", "Unless it has to be held back, it becomes another `PostLine`, which `state.staffLine` applies."},
			{"gateway/web/widget", "Service.follow Service.translateAll", "-", "The patron's page follows the events of its chat, on whatever node."},
			{"gateway/web/widget", "Service.translate Service.translateLine", "", "It gets what a patron may see of them."},
		}},
		{"A mail's way", []step{
			{"bridge/inbox", "Mailbox.receiveAll Mailbox.receiveOne Mailbox.ingest", "-", "The leader fetches a new mail to disk. One that comes by SMTP or LMTP starts in `smtp.go`, on any node."},
			{"bridge/inbox", "Inbox.receiveSpooled Inbox.analyse", "", "It calls steps 3, 4 and 8. Only then is the mail server told that the desk has the mail."},
			{"bridge/inbox", "spool.parse", "", "`bridge/mail` takes it apart, whatever its state."},
			{"bridge/inbox", "Inbox.newIngest", "", "It becomes the command `IngestMail`, with what the next three steps find."},
			{"bridge/mail", "Classify", "", "Did a person write it, or a program? Is it a bounce?"},
			{"bridge/mail", "Candidates", "", "Which tickets could it belong to?"},
			{"bridge/inbox", "Inbox.writerOf", "", "Who wrote it, if it came through a form or a list?"},
			{"bridge/inbox", "Inbox.storeOriginal Inbox.propose", "", "A majority of the nodes gets the original, and the command goes its way."},
			{"cluster/desk", "IngestMail.apply IngestMail.receiveOnce", "IngestMail", "A mail that came before changes nothing. Reports go to `mail_report.go`."},
			{"cluster/desk", "state.receiveMail", "", "Is it a copy, a colleague's answer, a part of a ticket, or new?"},
			{"cluster/desk", "state.matchTicket", "", "The surest candidate that leads to a ticket wins."},
			{"cluster/desk", "state.joinTicket state.openFromMail", "", "The mail joins that ticket, held if its sender is in doubt, or opens a new one."},
			{"cluster/desk", "state.acknowledge", "", "A new ticket may get an automatic reply. Like an answer by staff, that is an entry marked `OutWanted`."},
			{"bridge", "sender.pass", "-", "The leader looks for mails to write and to send."},
			{"bridge", "Bridge.composeWanted Bridge.compose", "", "It writes each one, and commits its bytes with `ComposeMail`."},
			{"bridge", "sender.sendDue", "", "It picks the queued messages that are due."},
			{"bridge", "sender.send", "", "After `ClaimMail`, `bridge/outbox` hands it to the server. [bridge/DESIGN.md](../bridge/DESIGN.md) explains why none is lost or doubled."},
		}},
		{"A setting's way", []step{
			{"cmd/refdesk", "runSettings", "-", "`refdesk settings NAME VALUE` reads the words."},
			{"cluster/desk", "SettingNamed SettingInfo.Parse", "", "The table of settings has the name, and the bounds of its value."},
			{"cmd/refdesk", "invocation.call", "", "The request goes over the admin socket (`cmd/internal/ctl`) to the node on this machine."},
			{"cmd/internal/node/adminapi", "Server.setSetting", "Setting", "The node hands it on."},
			{"gateway/web/staff/admin", "Pages.SetSetting Pages.setSetting", "-", "Or it comes from a page: the form of any setting arrives here."},
			{"gateway/manage", "Manager.SetSetting", "SetSetting", "Both doors call this deed, which checks the value and commits `SetSetting`."},
			{"cluster/desk", "SetSetting.apply", "SetSetting", "The desk checks the right, stores the value, notes it in the audit log, and emits `SettingChanged`."},
			{"gateway/xmpp/component", "changesPeople", "SettingChanged", "Most settings are read each time they are needed. Whoever keeps one in memory follows that event."},
		}},
	}
}

// function is what a way needs to know about a function.
type function struct {
	file  string
	names []string // all that occur in it
}

// functions finds the program's functions, by "folder Type.name".
func functions(t *testing.T) map[string]function {
	all := map[string]function{}
	for _, f := range goFiles(t) {
		for _, d := range f.tree.Decls {
			decl, ok := d.(*ast.FuncDecl)
			if !ok || f.isTest() {
				continue
			}
			name, fn := decl.Name.Name, function{file: f.name}
			if decl.Recv != nil {
				name = strings.TrimPrefix(types.ExprString(decl.Recv.List[0].Type), "*") + "." + name
			}
			ast.Inspect(decl, func(n ast.Node) bool {
				if id, ok := n.(*ast.Ident); ok && id != decl.Name {
					fn.names = append(fn.names, id.Name)
				}
				return true
			})
			all[path.Dir(f.name)+" "+name] = fn
		}
	}
	return all
}

// walk follows a way through the program, and returns it as a numbered list. Each function has to be named by the one before it, or by one
// of those that led there, as a reader would go back to find it.
func (w way) walk(program map[string]function) (list string, err error) {
	var passed, callers []function
	for i, s := range w.steps {
		file, before := "", len(passed)
		for j, name := range strings.Fields(s.funcs) {
			fn, ok := program[s.pkg+" "+name]
			if !ok {
				return "", fmt.Errorf("%s has no function %s", s.pkg, name)
			}
			if j > 0 && fn.file != file {
				return "", fmt.Errorf("%s is in %s: give it a step of its own", name, fn.file)
			}
			for len(callers) > 0 && (j == 0 && s.via != "" || !anyNames(callers[len(callers)-1:], name[strings.Index(name, ".")+1:])) {
				callers = callers[:len(callers)-1]
			}
			if len(callers) == 0 && (j > 0 || s.via == "") {
				return "", fmt.Errorf("nothing before %s leads to it", name)
			}
			file, passed, callers = fn.file, append(passed, fn), append(callers, fn)
		}
		if s.via != "" && s.via != "-" && (!anyNames(passed[:before], s.via) || !anyNames(passed[before:], s.via)) {
			return "", fmt.Errorf("%s doesn't lead to %s", s.via, s.funcs)
		}
		list += fmt.Sprintf("%d. [%s](../%[2]s), `%s`. %s\n", i+1, file, strings.ReplaceAll(s.funcs, " ", "`, `"), s.says)
	}
	return list, nil
}

func anyNames(all []function, name string) bool {
	return slices.ContainsFunc(all, func(fn function) bool { return slices.Contains(fn.names, name) })
}

const (
	waysStart = "<!-- ways: made by cmd/internal/repocheck, go test ./cmd/internal/repocheck -run Ways -update -->\n"
	waysEnd   = "<!-- end of ways -->"
)

// The reading lists in docs/architecture.md are those of today's program.
func TestWays(t *testing.T) {
	program := functions(t)
	var lists []string
	for _, w := range ways() {
		list, err := w.walk(program)
		if err != nil {
			t.Errorf("%s: %v; correct the list in ways_test.go", w.title, err)
		}
		lists = append(lists, "### "+w.title+"\n\n"+list)
	}
	if !t.Failed() {
		fresh(t, filepath.Join(root(t), "docs/architecture.md"), waysStart, waysEnd, strings.Join(lists, "\n"))
	}
}

func TestBrokenWayIsNoticed(t *testing.T) {
	program := map[string]function{
		"p start": {"p/a.go", []string{"check", "send", "queue"}}, "p check": {"p/a.go", nil}, "p T.send": {"p/b.go", nil},
		"p work": {"p/c.go", []string{"queue"}}, "p other": {"p/c.go", []string{"list"}},
	}
	for next, want := range map[step]string{
		{"p", "T.send", "", ""}:       "",
		{"p", "work", "queue", ""}:    "",
		{"p", "gone", "", ""}:         "p has no function gone",
		{"p", "work", "", ""}:         "nothing before work leads to it",
		{"p", "work other", "-", ""}:  "nothing before other leads to it",
		{"p", "other", "queue", ""}:   "queue doesn't lead to other",
		{"p", "other", "list", ""}:    "list doesn't lead to other",
		{"p", "check T.send", "", ""}: "T.send is in p/b.go: give it a step of its own",
	} {
		_, err := way{steps: []step{{"p", "start check", "-", ""}, next}}.walk(program)
		if (err == nil) != (want == "") || err != nil && err.Error() != want {
			t.Errorf("%v: %v; want %q", next, err, want)
		}
	}
}
