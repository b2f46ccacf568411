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

// readingList is a code path, given as the functions on it in order.
type readingList struct {
	title string
	steps []step
}

// step is the part of a reading list that lies in one file.
type step struct {
	pkg   string
	funcs string // space-separated; methods are written Type.name
	// via links a step that is not called directly, because it runs in another goroutine or
	// process. It is an identifier shared with an earlier step, such as a queue, command or event
	// kind. "-" starts a new call chain with no link.
	via         string
	description string
}

func readingLists() []readingList {
	return []readingList{
		{"Committing a command", []step{
			{"cluster/consensus", "Node.Do Node.attempt", "-", "This is `Store.Do`. A follower forwards the command to the leader (`cluster/peer`), and tries again if the leader changes."},
			{"cluster/consensus", "Node.propose proposals.queue", "", "The leader queues the command, and the caller waits."},
			{"cluster/consensus", "Node.appendBatches", "proposals", "The leader timestamps the queued commands and appends them to the Raft log."},
			{"cluster/consensus", "stateMachine.ApplyBatch stateMachine.apply applyOne", "Extensions", "Once a majority has an entry, every node applies it. Records, events and the applied index go into one transaction (`cluster/store`), which reaches SQLite within a second."},
			{"cluster/desk", "Apply", "", "A repeated idempotency key returns the stored reply. Otherwise the command's `apply` validates it, writes records and emits events."},
			{"cluster/consensus", "stateMachine.publish", "", "Event subscribers are woken."},
			{"cluster/consensus", "proposals.answer", "", "The caller gets the reply."},
			{"cluster/consensus", "Node.Subscribe", "topics", "This is `Store.Subscribe`: front ends read the new events."},
		}},
		{"Delivering a chat message", []step{
			{"gateway/web/widget", "Service.postMessage Service.post", "-", "The chat has been opened (`chat.go` in `cluster/desk`), has rung (`chat_ring.go`) and has been claimed (`chat_claim.go`). The patron's next message arrives by POST or WebSocket. Its client-generated ID is the idempotency key, so retries are safe."},
			{"gateway/web/widget", "Service.commit", "", "`PostChatMessage` is committed as above. Only then does the page show its ✓."},
			{"cluster/desk", "PostChatMessage.apply state.addPatronMessage state.addChatMessage", "PostChatMessage", "The message is stored, reopening the chat if needed. A `ChatMessagePosted` event refers to it; events never carry text."},
			{"gateway/notify/dispatch", "Dispatcher.Run Dispatcher.dispatch", "-", "Each node dispatches the event to the affected staff who are signed in there."},
			{"gateway/xmpp/router", "member.HandleEvents member.handle", "", "The event's kind selects the handler."},
			{"gateway/xmpp/router", "member.deliverMessage", "", "The message text is read from the store."},
			{"gateway/xmpp/router", "member.deliver", "", "It is sent to each of the chat owner's XMPP clients (`gateway/xmpp/c2s`)."},
			{"gateway/xmpp/router", "client.handleMessage client.messageToDesk", "-", "The owner replies to the chat's JID."},
			{"gateway/console", "Console.Handle commandContext.answer", "", "The text is a command such as `!close`, or it is meant for the patron."},
			{"gateway/console", "commandContext.sendToPatron commandContext.post", "", "Unless it has to be held back, it becomes another `PostChatMessage`, which `state.addStaffChatMessage` applies."},
			{"gateway/web/widget", "Service.follow Service.translateAll", "-", "The patron's page subscribes to the chat's events, on any node."},
			{"gateway/web/widget", "Service.translate Service.translateMessage", "", "Events that the patron may see are converted to API events."},
		}},
		{"Receiving and sending email", []step{
			{"bridge/inbox", "Mailbox.receiveAll Mailbox.receiveOne Mailbox.ingest", "-", "The leader spools a new IMAP message to disk. SMTP and LMTP deliveries start in `smtp.go`, on any node."},
			{"bridge/inbox", "Inbox.receiveSpooled Inbox.analyse", "", "This runs steps 3, 4 and 8, and only then acknowledges the message to the mail server."},
			{"bridge/inbox", "spool.parse", "", "`bridge/mail/mimeparse` parses the message, even if it is malformed, and `bridge/mail` renders its text."},
			{"bridge/inbox", "Inbox.newIngest", "", "The results of the next three steps become an `IngestMail` command."},
			{"bridge/mail", "Classify", "", "Automatic replies and bounces are detected."},
			{"bridge/mail", "TicketCandidates", "", "Threading lists the tickets that the message could belong to."},
			{"bridge/inbox", "Inbox.authorOf", "", "The original author of a message from a web form or mailing list is identified."},
			{"bridge/inbox", "Inbox.storeOriginal Inbox.propose", "", "The raw message is stored on a quorum, and the command is committed."},
			{"cluster/desk", "IngestMail.apply IngestMail.receiveOnce", "IngestMail", "Duplicates are ignored. Delivery reports go to `mail_report.go`."},
			{"cluster/desk", "state.receiveMail", "", "The message is routed as a copy, a staff reply, a follow-up to a ticket or a new question."},
			{"cluster/desk", "state.matchTicket", "", "The most reliable candidate that matches a ticket wins."},
			{"cluster/desk", "state.joinTicket state.openFromMail", "", "The message is added to that ticket (held for review if the sender is in doubt), or opens a new one."},
			{"cluster/desk", "state.acknowledge", "", "A new ticket may get an automatic reply. Like an answer by staff, that is an entry marked `OutToCompose`."},
			{"bridge", "sender.runOnce", "-", "The leader looks for email to compose and send."},
			{"bridge", "Bridge.composePending Bridge.compose", "", "It composes each message and commits its bytes with `ComposeMail`."},
			{"bridge", "sender.sendDue", "", "It picks the queued messages that are due."},
			{"bridge", "sender.send", "", "After `ClaimMail`, `bridge/smtpclient` hands it to the server. [bridge/DESIGN.md](../../bridge/DESIGN.md) explains why none is lost or duplicated."},
		}},
		{"Changing a setting", []step{
			{"cmd/refdesk", "runSettings changeSetting", "-", "`refdesk settings NAME VALUE` parses its arguments."},
			{"cluster/desk", "SettingInfo.Parse", "", "The settings table defines the name and its valid values."},
			{"cmd/refdesk", "invocation.call", "", "The request goes over the admin socket (`cmd/internal/ctl`) to the node on this machine."},
			{"cmd/internal/node/adminapi", "Server.setSetting", "Setting", "The admin socket's handler calls step 6."},
			{"gateway/web/staff/system", "Pages.SetSetting Pages.setSetting", "-", "Alternatively, a web form submits the setting here."},
			{"gateway/ops/adminops", "Manager.SetSetting", "SetSetting", "Both the CLI and the web form call this method, which validates the value and commits `SetSetting`."},
			{"cluster/desk", "SetSetting.apply", "SetSetting", "The domain checks permissions, stores the value, writes the audit log and emits `SettingChanged`."},
			{"gateway/xmpp/component", "changesPeople", "SettingChanged", "Most settings are read on each use. Code that caches one subscribes to this event."},
		}},
	}
}

// function records where a function is declared and which identifiers it uses.
type function struct {
	file  string
	names []string // identifiers in its declaration
}

// indexFunctions returns all non-test functions, keyed by "directory Type.name".
func indexFunctions(t *testing.T) map[string]function {
	all := map[string]function{}
	for _, f := range goFiles(t) {
		for _, d := range f.tree.Decls {
			decl, ok := d.(*ast.FuncDecl)
			if !ok || f.isTest() {
				continue
			}

			name := decl.Name.Name
			fn := function{file: f.name}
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

// render checks the list against the code and formats it as Markdown. Each function must be
// referenced by the previous one or by one further up the call stack.
func (rl readingList) render(program map[string]function) (list string, err error) {
	var passed, callers []function
	for i, s := range rl.steps {
		file := ""
		before := len(passed)
		for j, name := range strings.Fields(s.funcs) {
			fn, ok := program[s.pkg+" "+name]
			if !ok {
				return "", fmt.Errorf("%s has no function %s", s.pkg, name)
			}
			if j > 0 && fn.file != file {
				return "", fmt.Errorf("%s is in %s: give it a step of its own", name, fn.file)
			}

			// Unwind the stack to the function's caller.
			newChain := j == 0 && s.via != ""
			shortName := name[strings.Index(name, ".")+1:]
			for len(callers) > 0 && (newChain || !anyReferences(callers[len(callers)-1:], shortName)) {
				callers = callers[:len(callers)-1]
			}

			if len(callers) == 0 && (j > 0 || s.via == "") {
				return "", fmt.Errorf("nothing before %s leads to it", name)
			}

			file = fn.file
			passed = append(passed, fn)
			callers = append(callers, fn)
		}

		if s.via != "" && s.via != "-" && (!anyReferences(passed[:before], s.via) || !anyReferences(passed[before:], s.via)) {
			return "", fmt.Errorf("%s doesn't lead to %s", s.via, s.funcs)
		}
		list += fmt.Sprintf("%d. [%s](../../%[2]s), `%s`. %s\n", i+1, file, strings.ReplaceAll(s.funcs, " ", "`, `"), s.description)
	}

	return list, nil
}

func anyReferences(all []function, name string) bool {
	return slices.ContainsFunc(all, func(fn function) bool { return slices.Contains(fn.names, name) })
}

const (
	readingListsStart = "<!-- reading lists: generated by go test ./cmd/internal/test/repocheck -run ReadingLists -update -->\n"
	readingListsEnd   = "<!-- end of reading lists -->"
)

// The reading lists in docs/development/code-map.md must match the code.
func TestReadingLists(t *testing.T) {
	program := indexFunctions(t)
	var lists []string
	for _, rl := range readingLists() {
		list, err := rl.render(program)
		if err != nil {
			t.Errorf("%s: %v; correct the list in reading_lists_test.go", rl.title, err)
		}
		lists = append(lists, "### "+rl.title+"\n\n"+list)
	}

	if !t.Failed() {
		assertGenerated(t, filepath.Join(root(t), "docs/development/code-map.md"), readingListsStart, readingListsEnd, strings.Join(lists, "\n"))
	}
}

func TestBrokenReadingListIsDetected(t *testing.T) {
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
		_, err := readingList{steps: []step{{"p", "start check", "-", ""}, next}}.render(program)
		if (err == nil) != (want == "") || (err != nil && err.Error() != want) {
			t.Errorf("%v: got error %v, want %q", next, err, want)
		}
	}
}
