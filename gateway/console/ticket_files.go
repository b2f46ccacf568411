// SPDX-License-Identifier: Apache-2.0

package console

import (
	"crypto/rand"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/wording"
)

// appendToDraft adds a message to the sender's draft. The uploads that it links become attachments,
// so that they are deleted with the ticket. step is as for Commit.
func (cc *commandContext) appendToDraft(
	step string, ticket uint64, text string, status desk.TicketState,
) (result desk.Result, attached bool, err error) {
	if caption, files := cc.cutUploads(text); len(files) > 0 {
		result, err = cc.ticketOps().AttachToDraft(cc.ctx, step, ticket, cc.stanzaID(), caption, files)
		return result, true, err
	}

	line := ticketops.DraftLine{Ticket: ticket, Text: text, Resend: cc.in.Resend, ID: cc.stanzaID(), State: status}
	result, err = cc.ticketOps().AddDraftLine(cc.ctx, step, line)
	if err == nil {
		cc.keepUpload(text)
	}
	return result, false, err
}

// cutUploads splits text into a caption and the IDs of the sender's uploads.
func (cc *commandContext) cutUploads(text string) (caption string, files []string) {
	for len(files) <= desk.MaxAttachedFiles { // the desk refuses more
		a := cc.findAttachment(text)
		if a == nil {
			break
		}

		text = a.caption
		files = append(files, cc.attachable(a.id))
	}
	return text, files
}

// attachable returns id, or the ID of a copy if that upload already belongs to another conversation.
func (cc *commandContext) attachable(id string) string {
	f := cc.upload(id)
	if f == nil || f.Attachable() {
		return id
	}

	x := &desk.AddFile{File: rand.Text(), Hash: f.Hash, Name: f.Name, Type: f.Type, Size: f.Size}
	cc.proposeBestEffort(x) // otherwise attaching it is refused
	return x.File
}

// upload reads one of the sender's uploads, or returns nil.
func (cc *commandContext) upload(id string) *desk.File {
	return find(cc, func(r desk.Reader) (*desk.File, error) { return r.Upload(id) })
}

// describeUpload names one of the sender's uploads.
func (cc *commandContext) describeUpload(id string) string {
	if f := cc.upload(id); f != nil {
		return wording.Inline(f.Name, 120)
	}
	return "a deleted file"
}

// draftFileLabels names a draft's files, and says which of them its email will only link to.
func (cc *commandContext) draftFileLabels(ticket *desk.Ticket, d *desk.Draft) []string {
	files := slices.DeleteFunc(mapSlice(d.Options.Files, cc.upload), func(f *desk.File) bool { return f == nil })
	_, linked := desk.SplitLinkedFiles(d.Text(), files)
	canLink := !ticket.BySMS() && ticket.Parent == 0

	return mapSlice(files, func(f *desk.File) string {
		if canLink && slices.Contains(linked, f) {
			return wording.Inline(f.Name, 120) + " (as a download link)"
		}
		return wording.Inline(f.Name, 120)
	})
}

// attachedAnswer lists the recipients and files of the draft in a.Ticket, so that !send need not.
func (cc *commandContext) attachedAnswer(a Response) Response {
	cc.waitApplied(a.Reply)
	ticket, d := cc.draft(a.Ticket)
	if d == nil {
		return a.asRepeated()
	}

	a.Text = "Draft to " + cc.confirmRecipients(ticket, d) + "."
	a = cc.withAddressWarnings(a, ticket)
	if len(d.Lines) == 0 {
		a.Text += " Please add a message."
	} else {
		a = cc.withOffCampusDraft(a, a.Ticket)
		a = cc.withRecipientWarnings(a, a.Ticket).withSteps(cc.sendStep("Send it", a.Ticket))
	}

	if pending, _ := cc.pendingReply(a.Ticket); pending == nil && lastAddedFile(d) != "" {
		return a.withSteps(cc.step(undoLabel(d), "undo", a.Ticket))
	}
	return a
}

// lastAddedFile returns the ID of the file that was added to a draft after its last line, or "".
func lastAddedFile(d *desk.Draft) string {
	uploads := d.CurrentUploads()
	if n := len(uploads); n > 0 && uploads[n-1].Lines >= uint64(len(d.Lines)) {
		return uploads[n-1].File
	}
	return ""
}

// undoLabel says what !undo does to a draft.
func undoLabel(d *desk.Draft) string {
	switch {
	case lastAddedFile(d) == "":
		return "Remove the last line"
	case len(d.Options.Files) == 1:
		return "Remove the file"
	}
	return "Remove the last file"
}

// lastMessageItem is the value of the entry for the draft's last line in a removalList.
const lastMessageItem = "draft"

// removalList lists the parts of a draft that !undo can remove.
func (cc *commandContext) removalList(inv invocation, d *desk.Draft) *numberedList {
	l := &numberedList{kind: menuList, target: inv.ticket}
	if n := len(d.Lines); n > 0 {
		label := "Remove the draft's last line: " + wording.Quoted(d.Lines[n-1], 60)
		l.entries = append(l.entries, listEntry{label: label, command: inv.cmd.name, value: lastMessageItem})
	}

	for _, id := range d.Options.Files {
		l.entries = append(l.entries, listEntry{label: "Remove " + cc.describeUpload(id), command: inv.cmd.name, value: id})
	}
	return l
}

// undoFile handles !undo unless it is meant for the last line of the draft, which may be nil. It asks
// if the order of text and files is unknown, as in a reply that was unsent.
func (cc *commandContext) undoFile(inv invocation, d *desk.Draft) (a Response, handled bool) {
	switch {
	case d == nil || slices.Contains(inv.items, lastMessageItem):
	case len(inv.items) > 0:
		return cc.detachFile(inv, "", inv.items[0]), true
	case lastAddedFile(d) != "":
		return cc.detachFile(inv, "", lastAddedFile(d)), true
	case len(d.Lines) <= 1 && len(d.CurrentUploads()) < len(d.Options.Files):
		return cc.withList(cc.removalList(inv, d), cc.answerf("Choose what to remove:")), true
	}
	return Response{}, false
}

// detachFile takes a file out of the sender's draft. step is as for Commit.
func (cc *commandContext) detachFile(inv invocation, step, id string) Response {
	name := cc.describeUpload(id)
	result, err := cc.ticketOps().DetachFromDraft(cc.ctx, step, inv.ticket, id)
	return cc.outcomeOrFail(inv, result, err, "Not removed").withText("Removed %s from your draft.", name)
}

// draftFiles returns the IDs of the files that the message with one of ids added to the sender's draft.
func (cc *commandContext) draftFiles(ticket uint64, ids []string) (files []string) {
	_, d := cc.draft(ticket)
	if d == nil {
		return nil
	}

	ids, _ = cc.originalIDs(ids)
	for _, u := range d.CurrentUploads() {
		if slices.Contains(ids, u.ID) {
			files = append(files, u.File)
		}
	}
	return files
}

// retractFiles detaches the files that the message with one of ids added. It returns a sentence and a
// space for each.
func (cc *commandContext) retractFiles(ids []string) (text string) {
	inv := invocation{cmd: cc.grammar.byName["undo"], ticket: cc.in.Conversation.Ticket}
	for _, id := range cc.draftFiles(inv.ticket, ids) {
		text += cc.detachFile(inv, "detach "+id, id).Text + " "
	}
	return text
}

// withRemainingFiles answers the correction of a message that added files to the draft. They stay attached.
func (cc *commandContext) withRemainingFiles(a Response, ticket uint64, files []string) Response {
	_, d := cc.draft(ticket)
	if d == nil || len(files) == 0 {
		return a
	}

	a.Text += " Your draft still has " + wording.List(mapSlice(files, cc.describeUpload)) + "."
	if pending, justSent := cc.pendingReply(ticket); pending == nil && !justSent && slices.Equal(files, []string{lastAddedFile(d)}) {
		return a.withSteps(cc.step(undoLabel(d), "undo", ticket))
	}
	return a.withSteps(cc.step("Remove a file", "redact", ticket))
}
