// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"context"
	"fmt"
	"html/template"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// ticketData is the template data for a ticket page.
type ticketData struct {
	*desk.Ticket
	List    listLinks
	Asked   uint64 // the requested number, if that ticket was merged into this one
	Where   string
	To      string // the assignee's public name
	Entries []entryView
	Paging  session.Paging // Back has later entries, On earlier ones

	StatusLabel string
	Awaited     string // see wording.AwaitedTeams
	Channel     channel
	Due         session.DisplayTime // see triage.ReplyDue
	Overdue     bool
	History     []pastView

	Recipients     []string
	Correspondents []correspondentView
	Apart          bool          // some are from merged tickets and get separate emails
	MustChoose     bool          // see requirePatronChoice
	Offers         bool          // one may be an alternative address of the patron
	AlsoOpen       []otherTicket // other open tickets from the same address
	Linked         []otherTicket
	Flagged        *desk.TicketEntry // see desk.Reader.FirstPossibleRepeat
	Proposals      []proposalView
	MergeOffers    []otherTicket
	MergePreview   *mergePreview
	OffList        offListView
	Unanswered     bool        // a patron is waiting for an answer
	UndoClose      string      // token that undoes Close without reply; "" if the desk has no record of it
	Seen           uint64      // event seq at which the page was read
	Draft          *desk.Draft // the user's draft; never nil
	Typists        writersView
	News           []entryView // entries added since the reply was started
	Doubtful       bool        // the patron is known only from a held email
	Unchecked      bool        // the patron's last email did not pass sender authentication
	Keeper         string      // see absentOwnerName
	Danger         bool        // see danger.FlagsTicket
	Withheld       string      // see wording.MessageWithheld; "" = no message is
	TypedEmails    []string    // see desk.Reader.TicketTypedEmails
	Departments    []desk.DepartmentView
	People         []assigneeOption
	MorePeople     bool     // People is truncated, so the form also has a text field
	AllTags        []string // tags that can still be added
	CustomFields   []fieldView
	FreeTags       bool // the department allows arbitrary tags
	Chosen         []uploadView
	NoteFiles      []uploadView
	DefaultTo      string   // the recipients that are ticked without a draft, separated by spaces
	Undeliverable  []string // see desk.Reader.UndeliverableAddresses
	LeftDrafts     []string // see leftDrafts
	LookedUp       []uint64 // see desk.Reader.LookedUpChats
	MailStalled    bool     // no mail account can send for its department
	Quote          *quoteView
	SMS            *smsView         // nil unless the patron is answered by SMS
	Overlooked     []string         // warnings; see desk.ReplyPerson
	SideAuthor     string           // see desk.Reader.ThirdPartyMessage
	Rich           bool             // the reply can be formatted, unlike a text message
	OpenBox        string           // see openBox
	DefaultStatus  desk.TicketState // see defaultStatus
	parts          []*desk.Ticket   // see withParts
	forwardsData
	replyForm
}

// replyForm holds a submitted reply, so that the form can be shown again after a rejection.
type replyForm struct {
	form.ValidationError
	Forward            *forwardForm // shown instead of the reply box
	Typed              string
	Audience           audienceCheck
	Formatted          bool
	After              string   // the status after sending
	Also               string   // additional Cc addresses
	explicitRecipients bool     // recipients overrides the default selection
	preselected        []string // the default recipients when the reply was written
	recipients         []string // selected email addresses
	seen               uint64   // event seq of the submitted page, set if newer entries exist
	files              []string // attachment IDs
	quote              desk.QuoteChoice
	doubtfulPatron     bool // rejected because the patron is known only from a held email
	Holding            bool // see desk.ReplyOptions
	MissingFile        bool // see desk.ReplyOptions

	// See dropSuperseded.
	box        string // "note", "forward", or "" for a reply
	version    uint64 // of the draft
	superseded bool
	OlderText  string // the submitted text, unless the current draft contains it
}

// doubtfulScanLimit limits the entries that RequesterUnverified examines when the page is rendered.
// Sending a reply examines all of them.
const doubtfulScanLimit = 50

// assigneeOption is a staff member to whom the ticket can be assigned.
type assigneeOption struct {
	Account, Name string
	Away          string // return date; "" if not away
	Serves        bool   // is a member of the ticket's department
}

// entryView is an entry as the thread shows it.
type entryView struct {
	*desk.TicketEntry
	Who     string
	Sender  string // email address, if Who is a display name
	Time    session.DisplayTime
	Dated   session.DisplayTime // the date of an incoming email
	Held    string              // why the email was held
	LeftOut bool                // staff dismissed the held email

	ChatOmitted int    // number of messages before those in Chat
	Mail        string // delivery status text
	Look        string // CSS class for Mail: good, wait or bad
	What        string // description of a system entry
	CanUndo     bool
	UndoMillis  int64 // how much longer CanUndo holds
	CanUse      bool  // it offers Use in reply
	undone      bool  // see undoneView
	Resend      bool
	ResendTo    []string // recipients of a resend
	Doubt       bool     // delivery is unknown and needs staff confirmation
	Staff       bool
	Note        bool
	System      bool
	CanSplit    bool
	CanRedact   bool
	Repeated    bool               // the page already shows this reply, sent to another patron
	Opens       uint64             // the ticket that a system entry links to
	Names       []otherAddressView // other addresses mentioned in the email
	ByMail      bool               // staff sent it from their own email client
	Unsent      string             // why that email was not relayed to the patron
	Disclosed   string             // who else received an email that looks internal: a note, or a forward's

	Chat     []transcriptMessage // transcript, if the entry represents a chat
	Original string              // URL of the original email
	Attached []attachmentView
	Pictures []attachmentView // attachments displayed inline
	Missing  []string         // see mailProblems

	OriginalWarning string // what deleting the original of a flagged message would lose

	AddressChange *addressChange // set if the reply went to the patron's old address, and has no Resend

	Card *forwardCard // shown instead of the entry

	Content        template.HTML // the text, with its links and pictures
	TrimmedContent template.HTML
	Unread         bool
	Folded         bool   // collapsed to a single line
	Bubble         bool   // a text message
	Summary        string // preview shown while collapsed

	StaysUnticked bool // see desk.Reader.WouldJoinAsOptionalRecipient
}

// otherAddressView is an additional address found in an email, with a label for its role.
type otherAddressView struct {
	desk.OtherAddress
	Role string
}

// textBlock is a run of lines that are either all quoted or all unquoted.
type textBlock struct {
	Text   string
	Quoted bool
}

// Stretches splits an entry with inline replies into quoted and unquoted blocks.
func (x entryView) Stretches() (all []textBlock) {
	for l := range strings.Lines(x.Text) {
		quoted := strings.HasPrefix(strings.TrimLeft(l, " \t"), ">")
		if n := len(all); n > 0 && (all[n-1].Quoted == quoted || strings.TrimSpace(l) == "") {
			all[n-1].Text += l
		} else {
			all = append(all, textBlock{l, quoted})
		}
	}
	return all
}

// transcriptMessage is a message of the chat that a ticket was created from.
type transcriptMessage struct {
	*desk.ChatMessage
	Who  string
	Time session.DisplayTime
	Look string // CSS class: patron, staff, staff-note or told
	File *attachmentView

	Removable bool
}

// attachmentView is an attachment with its formatted size and, if available, its download link.
type attachmentView struct {
	desk.MailFile
	Link, Bytes string
}

// TicketPage handles GET /tickets/{ticket}.
func (p *Pages) TicketPage(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	return p.showTicket(w, r, who, n, replyForm{files: r.URL.Query()["file"]})
}

func (p *Pages) showTicket(
	w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64, typed replyForm,
) error {
	backlog, err := p.backlog.Get(r.Context(), p.Store, p.Node())
	if err != nil {
		return err
	}

	n, forward, err := p.forwardTarget(r, who, n)
	if err != nil {
		return err
	}

	var t *ticketData
	_, err = p.ops(r, who).Get(r.Context(), n, func(rd desk.Reader, ticket *desk.Ticket) (err error) {
		t, err = p.readTicket(rd, r, ticket, n, who.Account)
		if err != nil {
			return err
		}

		t.List, err = p.readLinks(rd, r, backlog, who.Account, t.Ticket)
		if err != nil {
			return err
		}

		if into, _ := form.Number(r.URL.Query().Get(mergeParam), 1<<53); into != 0 {
			t.MergePreview = readMergePreview(rd, n, into)
		}

		t.LookedUp = rd.LookedUpChats(ticket.Number)
		t.LeftDrafts = leftDrafts(rd, t.Ticket)
		if forward == 0 {
			t.replyForm = typed
		}
		p.readReplyBox(rd, t)
		t.DefaultStatus = defaultStatus(rd, ticket, who.Account, cmp.Or(t.Typed, t.Draft.Text()), desk.ReplyOptions{State: desk.TicketState(t.After), Holding: t.Holding})
		err = p.readForwards(rd, r, who, t, forward, typed)
		if ticket.BySMS() {
			p.adaptToSMS(rd, t)
		}
		return err
	})
	if err != nil {
		return err
	}

	collapseRead(t.Entries, t.Paging.Back.URL == "", t.UnreadFor(who.Account))
	t.OpenBox = t.openBox(r)
	p.markRead(r, who, t)
	if t.Paging.Back.URL == "" { // the newest messages
		p.markNoticesRead(r, who, t)
	}

	return p.Render(w, r, who, "ticket", session.Page{
		Title:   fmt.Sprintf("Ticket %d, %s", t.Number, wording.FirstWords(t.Subject, 80)),
		Section: "/tickets",
		Scripts: []string{"ticket.js"},
		Data:    t,
		Undo:    cmp.Or(undoForm(r, "values", ticketops.Fingerprint(t.Ticket)), t.undoSendForm(r, who.Account), undoResendForm(r, n)),
	})
}

// markRead marks a ticket and its forwards as read. It is best-effort.
func (p *Pages) markRead(r *http.Request, who *session.Identity, t *ticketData) {
	refresh := session.IsRefresh(r)
	if t.UnreadFor(who.Account) > 0 || (len(t.News) > 0 && !refresh) {
		seen := t.Seen
		if refresh { // a draft's author must still review the new messages before sending
			seen = cmp.Or(t.Draft.Seen, t.Seen)
		}

		ctx, cancel := context.WithTimeout(r.Context(), p.Config.CommitTimeout)
		defer cancel()
		if err := p.ops(r, who).MarkRead(ctx, t.Number, seen); err != nil {
			p.Log.DebugContext(r.Context(), "failed to mark ticket as read", "err", err)
		}
	}
	for _, card := range t.Cards {
		p.markRead(r, who, card.Data)
	}
}

// readTicket loads the page of a ticket that was requested as number n.
func (p *Pages) readTicket(rd desk.Reader, r *http.Request, ticket *desk.Ticket, n uint64, me string) (*ticketData, error) {
	t := &ticketData{Ticket: ticket, Recipients: ticket.Recipients()}
	if n != ticket.Number {
		t.Asked = n
	}

	p.readFormOptions(rd, t)
	p.readPeople(rd, t, me)
	p.readOffList(rd, t)
	p.readDelivery(rd, t)
	if err := p.readSummary(rd, t); err != nil {
		return nil, err
	}
	if err := p.readProposals(rd, t); err != nil {
		return nil, err
	}

	t.Danger = danger.FlagsTicket(rd, ticket)
	t.TypedEmails = rd.TicketTypedEmails(ticket)
	if rd.TicketHasWithheldMessage(ticket) {
		t.Withheld = wording.MessageWithheld
	}

	t.Unanswered = len(rd.ReplyWaits(ticket)) > 0
	if change := ticketops.NoAnswerChange(ticket); len(change.Tickets()) > 0 {
		t.UndoClose = change.String()
	}

	t.Seen = rd.Cursor().Seq
	found := rd.Thread(ticket, session.RequestedPage(r))
	t.Paging = session.NewPaging(r, ticketURL(ticket.Number), found, "Newer messages", "Older messages")
	t.Unchecked = found.Before == "" && lastSenderUnverified(found.Rows)

	return t, p.readEntries(rd, t, found.Rows)
}

// readEntries fills in the thread from entries, which are sorted newest first.
func (p *Pages) readEntries(rd desk.Reader, t *ticketData, entries []*desk.TicketEntry) error {
	for _, e := range slices.Backward(entries) {
		if e.What == "merged" && e.Ref == t.Number { // t's own entry records this merge too
			continue
		}
		if e.Withdrawn() {
			if !e.Repeats(entries) && !e.IsCcCopy() {
				t.Entries = append(t.Entries, p.undoneView(rd, t, e))
			}
			continue
		}

		x := p.entryView(rd, t, e)
		if err := p.addTranscriptAndFiles(rd, &x); err != nil {
			return err
		}

		if x.Resend {
			var err error
			x.ResendTo, err = rd.ResendRecipients(e)
			x.Resend = len(x.ResendTo) > 0 // not while the address is removed
			if err != nil {
				return err
			}
		}

		x.CanSplit = rd.CanSplit(t.Ticket, e)
		x.CanRedact = e.Redactable()
		if e.MayRepeat && e.Blob != "" {
			x.OriginalWarning = ticketops.DeleteOriginalWarning(rd, desk.EntryRef{Ticket: e.Ticket, Entry: e.N})
		}

		x.render(t.Spam)
		x.Repeated = e.Repeats(entries)
		t.Entries = append(t.Entries, x)
	}

	t.Entries = interleaveChatMessages(t.Entries)
	return nil
}

// lastSenderUnverified reports whether the patron's last email did not pass sender authentication.
// Anyone who saw an earlier message could have forged it. entries must be sorted newest first.
func lastSenderUnverified(entries []*desk.TicketEntry) bool {
	for _, e := range entries {
		if e.Kind == desk.EntryMailIn && e.From == desk.FromPatron && !e.Auto && e.Held == desk.NotHeld {
			return e.Auth != desk.AuthPass
		}
	}
	return false
}

// readFormOptions loads the departments, tags, assignees and draft for the ticket's forms.
func (p *Pages) readFormOptions(rd desk.Reader, t *ticketData) {
	departments := rd.DepartmentNames()
	names := session.DepartmentNames(departments)
	t.Departments = rd.TenantScope(t.Department).Within(departments)
	t.Where = names(t.Department)
	t.To = assigneeName(rd, t.Ticket, names)
	t.Keeper = absentOwnerName(rd, t.Ticket)
	if dept := session.OrNil(rd.Department(t.Department)); dept != nil {
		t.CustomFields = fieldViews(dept, t.Fields)

		t.FreeTags = len(dept.Tags) == 0
		t.AllTags = slices.DeleteFunc(slices.Clone(dept.Tags), func(x string) bool {
			return slices.Contains(t.Tags, x)
		})
	}

	t.Draft = readDraft(rd, t.Number)
	staff := session.ReadAssignees(rd, t.Department, t.Assignee)
	t.MorePeople = staff.More
	for _, member := range staff.People {
		outOfOffice := rd.OutOfOffice(member.Account, p.Now())
		t.People = append(t.People, assigneeOption{
			Account: member.Account,
			Name:    member.Name,
			Away:    p.formatDate(rd, outOfOffice.Until, "2 Jan"),
			Serves:  slices.Contains(member.Departments, t.Department),
		})
	}

	slices.SortStableFunc(t.People, func(a, b assigneeOption) int {
		return cmp.Or(trueFirst(a.Serves, b.Serves), strings.Compare(a.Name, b.Name))
	})
}

func (p *Pages) entryView(rd desk.Reader, t *ticketData, e *desk.TicketEntry) entryView {
	delivery := rd.Delivery(e)
	view := entryView{
		TicketEntry: e,
		Time:        p.MomentFor(rd, t.Department, e.WrittenAt()),
		Dated:       p.MomentFor(rd, t.Department, e.Date),
		Look:        mailColour(delivery),
		Mail:        cmp.Or(wording.PartialDelivery(rd, e), stoppedText(rd, e), p.deliveryText(rd, t.Department, delivery)),
		Staff:       e.From == desk.FromStaff,
		Note:        e.Kind == desk.EntryNote,
		System:      e.Kind == desk.EntrySystem || e.Kind == desk.EntryMailOut,

		StaysUnticked: e.Held != desk.NotHeld && rd.WouldJoinAsOptionalRecipient(e),
	}

	switch {
	case e.By != "" && e.From == desk.FromStaff:
		view.Who = session.StaffName(rd, e.By)
	case e.Kind == desk.EntryMailOut && delivery != desk.OutSent:
		view.What = "Automatic acknowledgement to the patron."
	case e.Kind == desk.EntryMailOut:
		view.What = "Automatic acknowledgement emailed to the patron."
	case view.System:
		view.What = systemEntryText(rd, e)
		shown := *e
		view.TicketEntry = &shown
		switch e.What {
		case desk.SentToOtherDepartment:
			view.What = rd.OtherDepartmentText(e)
			shown.Text = ""
		case "bounced", "delayed":
			shown.Text = wording.DeliveryReport(e.Text)
		}
		if text := rd.EmailRuleText(e); text != "" {
			view.What = text
			shown.Text = ""
		}

		view.Who = session.StaffName(rd, e.By)
	case view.Staff && e.Email == "": // imported without an author
		view.Who = "Staff"
	case e.Erased():
		view.Who = "Erased sender"
	case e.Email != "" && e.Name != "":
		view.Who = e.Name
		view.Sender = e.Email
	default:
		own := cmp.Or(session.OrNil(rd.UnmergedTicket(e.Ticket)), t.Ticket) // a merged ticket has its own patron
		view.Who = cmp.Or(e.Email, own.Name, "Patron")
	}

	if view.System && view.What == "" && e.Erased() {
		view.What = "An entry was erased."
	}

	switch e.Held {
	case desk.HeldUnverified:
		view.Held = "Sender not verified: this email may be forged. No reply was sent. Accept it if you trust the sender, or reject it."
	case desk.HeldUnknownSender:
		view.Held = "This address is new to the ticket. Accept the email if it is from the patron or someone they invited, or reject it."
		if t.Parent != 0 {
			view.Held = "This address is new to the forward. Accept the email if it is from the team that you asked, or reject it."
		} else if e.Aside {
			view.Held = "This address is new to the ticket, and seems to reply to an email that wasn’t for the patron. Accept it if it is from someone you consulted, or reject it. They won’t get your replies to the patron."
		}
	case desk.HeldDismissed:
		view.Held = "Staff rejected this email."
		view.LeftOut = true
	}

	if e.Blob != "" && p.deps.Originals != nil {
		view.Original = fmt.Sprintf("/tickets/%d/entries/%d/original", e.Ticket, e.N)
	}
	if e.What == "split" || e.What == "split-from" {
		view.Opens = e.Ref
	}

	for _, o := range e.Others {
		if o.Email != e.Email {
			view.Names = append(view.Names, otherAddressView{o, wording.OtherAddress(o.Kind)})
		}
	}

	view.ByMail = view.Staff && !view.System && e.Email != ""
	view.Unsent = wording.NotSent(e, view.Who)
	view.Disclosed = wording.NoteRecipients(e)
	if rd.CopiedToPatron(e) {
		view.Disclosed = wording.CopiedToPatron
	}
	view.Attached = p.attachments(e)
	view.Missing = mailProblems(e)

	queued := e.Mail == desk.OutToCompose || e.Mail == desk.OutQueued
	view.CanUndo = e.Purpose == desk.MailAnswer && queued && p.Now() < e.HoldUntil
	view.UndoMillis = e.HoldUntil.Sub(p.Now()).Milliseconds()
	view.CanUse = ticketops.UsableInReply(t.Ticket, e) || isUsableDraftNote(t.Ticket, e)
	view.Doubt = e.Mail == desk.OutUnconfirmed
	view.Resend = rd.CanResend(e)
	if delivery == desk.OutCaptured && p.capturesMail() { // expected in the demo
		view.Look = "wait"
		view.Resend = false
	}
	if !view.Resend {
		view.AddressChange = addressChangeSince(rd, e)
	}

	return view
}

// systemEntryText returns the description of a system entry.
func systemEntryText(rd desk.Reader, e *desk.TicketEntry) string {
	if e.RemovesAddress() {
		return "The patron’s email address was removed."
	}

	switch e.What {
	case desk.RequesterRemovedInChat:
		return wording.RequesterRemovedInChat(e.Ref)
	case desk.AssignedToStaff:
		return "Assigned to " + session.StaffName(rd, e.Target) + "."
	case desk.AssignmentUndone:
		if e.Target == "" {
			return "The assignment was undone."
		}
		return "The assignment was undone. Back with " + session.StaffName(rd, e.Target) + "."
	case desk.SnoozeEndedEarly, desk.SnoozeRestored:
		return ticketops.SnoozeEntryText(rd, e)
	case "mail-failed":
		if wording.WasMailCancelled(rd, e.Ref) {
			return "An email was stopped before sending."
		}
	case desk.MovedToDepartment:
		return "Moved to " + cmp.Or(readDepartment(rd, e.Target).Name, e.Target) + "."
	}

	return cmp.Or(map[string]string{
		"no-answer":        "No reply needed.",
		"no-answer-undone": "“No reply needed” was undone.",
		"back-in-chat":     fmt.Sprintf("The patron returned to chat %d.", e.Ref),
		"chat-dismissed":   fmt.Sprintf("Chat %d needs no follow-up.", e.Ref),
		"merged":           fmt.Sprintf("Merged into ticket %d.", e.Ref),
		"unmerged":         fmt.Sprintf("Unmerged from ticket %d.", e.Ref),
		"unmerged-from":    fmt.Sprintf("Ticket %d was unmerged.", e.Ref),
		"split":            "A message was split into a new ticket.",
		"split-from":       "This message was split from another ticket.",
		"back":             "Snooze ended.",
		"merged-from":      fmt.Sprintf("Ticket %d was merged into this one.", e.Ref),
		"reached":          reachedText(e.Ref),
		"bounced":          "An email could not be delivered.",
		"delayed":          "An email is delayed.",
		"mail-failed":      "An email could not be sent.",
		"mail-doubtful":    "The mail server did not confirm delivery after three attempts. Check with the patron, or resend the email.",
		"mail-arrived":     "The email was marked as delivered.",
		"sent-again":       "An email was resent because its delivery was unconfirmed.",

		desk.WrongPerson:        "Marked as the wrong person. The chat was someone else’s.",
		desk.AutoClosed:         "Closed automatically, because the patron did not write again.",
		desk.ForwardAbandoned:   "Stopped waiting for an answer.",
		desk.ForwardUndone:      "A forward was cancelled before sending.",
		desk.SMSOptedOut:        "The patron opted out of texts.",
		desk.SMSOptedIn:         "The patron opted in again.",
		desk.RequesterChanged:   "The patron’s email address was changed.",
		desk.SentToOldAddress:   "A reply had already been emailed to the old address.",
		desk.RequesterCorrected: "The patron’s email address was changed to one given in the chat.",
		desk.RequesterRenamed:   "The patron’s name was changed.",
		desk.RequesterKept:      fmt.Sprintf("Another email address was given in chat %d.", e.Ref),
	}[e.What], wording.ForwardUpdate(e), wording.FirstWords(strings.ReplaceAll(e.What, "-", " "), 80))
}

// finish redirects to the ticket and flashes text, or the reason why the change was rejected.
func (p *Pages) finish(w http.ResponseWriter, r *http.Request, n uint64, text string, err error) error {
	e := session.Refusal(err, desk.Invalid, desk.NeedsEmail, desk.NotFound, desk.Conflict, desk.Ended, desk.Busy, desk.NewerMessage)
	if denied := session.Refusal(err, desk.NotAllowed); denied != nil && denied.Field == desk.FieldUrgentAssignee {
		e = denied
	}

	switch {
	case err == nil:
		return p.RedirectWithSuccess(w, r, returnURL(r, n), text)
	case e == nil || (e.Code == desk.NotFound && e.Field == desk.FieldTicket):
		return err
	}
	return p.RedirectWithError(w, r, returnURL(r, n), "Nothing was changed: "+wording.Refusal(e, nil)+".")
}
