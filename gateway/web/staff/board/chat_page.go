// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"context"
	"maps"
	"math"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// chatData is the template data for the standalone chat page.
type chatData struct {
	Head   *chatState
	First  []command // the most common commands
	More   []command // the rest of the menu
	Lines  []messageView
	Status string
	Waited string
	Got    uint64 // seq of the last message on the page
	Left   uint64 // number of earlier messages omitted from the page

	FieldsForm *formView // nil unless the user can edit custom fields

	Department string // ID, for the time zone

	Score   uint64 // the patron's rating; 0 if there is none that the user may see
	Comment string

	History console.PatronHistory
	Search  string // see console.PatronSearch

	AnswerInNote bool // Answered must open the Close form, which has the warning

	AwaitsEmail bool // the user's messages are about to be emailed, and can be unsent

	Withheld string // see wording.MessageWithheld; "" = no message is

	Restorable bool // the chat was dismissed, and can return to Missed chats
	undoable   bool // the last action can still be undone
}

// messageView is a message as the page shows it.
type messageView struct {
	chatMessage
	Who string
}

// ChatPage handles GET /chats/{chat}: the transcript of a chat, with its commands.
func (b *Board) ChatPage(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	limit := uint64(maxMessages)
	if r.URL.Query().Has("all") {
		limit = math.MaxUint64
	}

	var c chatData
	err := b.View(r.Context(), who.Actor, func(rd desk.Reader) (err error) {
		c.Head, err = readChat(rd, n, who, b.Now())
		if err != nil {
			return err
		}

		if chat := session.OrNil(rd.Chat(n)); chat != nil {
			c.Department = chat.Department
			c.Status = wording.ChatStatus(rd, chat)
			c.AnswerInNote = answerInNoteWarning(rd, n, who.Account) != ""
			c.AwaitsEmail = c.Head.Mine && c.Head.Gone && c.Head.MailAt != 0 && !rd.ReplyAddress(chat).StopsChatReplies
			c.undoable = b.Now() <= max(rd.UndoDeadline(chat), c.Head.MailAt)
			c.Restorable = c.undoable && chat.Restorable() && who.Role >= desk.RoleOperator
			if rd.HasWithheldMessage(chat) {
				c.Withheld = wording.MessageWithheld + " " + stafftext.HowToEmail(rd, chat)
			}
			if rd.CanSeeRating(chat) {
				c.Score = chat.Score
				c.Comment = chat.Comment
			}

			c.History, err = console.ReadPatronHistory(rd, chat)
			if desk.IgnoreHidden(err) != nil {
				return err
			}
			c.Search = console.PatronSearch(chat, c.History.Verified, who.Role)
		}

		lines, err := b.readMessages(rd, n, 0, limit, who.Account)
		for _, l := range lines {
			c.Lines = append(c.Lines, messageView{chatMessage: l, Who: speaker(l, c.Head)})
			c.Got = max(c.Got, l.Seq)
		}
		return err
	})
	if err != nil {
		return err
	}

	if c.Head.foreign {
		b.RecordRead(r.Context(), who, desk.AuditChat, n)
	}
	if len(c.Lines) > 0 {
		c.Left = c.Lines[0].N - 1
	}

	c.Head.Commands = b.commands(r.Context(), who.Actor, n)
	c.fillMenu()
	if err := b.addFieldsForm(r.Context(), who.Actor, &c); err != nil {
		return err
	}

	if c.Head.State == string(desk.Waiting) {
		c.Waited = wording.ShortDuration(b.Now().Sub(c.Head.Waits))
	}

	name := cmp.Or(c.Head.Who, "Guest")
	title := "Chat " + strconv.FormatUint(n, 10) + ", " + wording.FirstWords(name, 60)
	return b.Render(w, r, who, "chat", session.Page{Title: title, Section: "/search", Data: c})
}

// speaker returns the label for a message's author.
func speaker(l chatMessage, h *chatState) string {
	switch {
	case l.Note && l.Mine:
		return "Your note"
	case l.Note:
		return "Note by " + cmp.Or(l.By, "staff")
	case l.Mine:
		return "You"
	case l.From == string(desk.FromStaff):
		return cmp.Or(l.By, "Staff") // an import may name no author
	case l.From == string(desk.FromSystem):
		return "Desk"
	}
	return cmp.Or(h.Who, "Patron")
}

// SubmitInput handles POST /chats/{chat}/say, which submits a message or a typed command.
func (b *Board) SubmitInput(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	a, err := b.callConsole(r, n, who, func(ctx context.Context, in console.Input) (console.Response, error) {
		in.Body = r.PostFormValue("text")
		return b.Console.Handle(ctx, in)
	})
	if err != nil {
		return err
	}
	return b.showAnswer(w, r, who, a, n)
}

// DiscardHeldText handles POST /chats/{chat}/drop, which discards the user's held message.
func (b *Board) DiscardHeldText(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	held, _ := strconv.ParseUint(r.PostFormValue("held"), 10, 64) // absent for the current one
	return b.SubmitAndRedirect(w, r, who, &desk.DiscardHeldText{Chat: n, N: held}, session.ChatURL(n), "Message discarded.")
}

// commandFormData is the template data for a command's form.
type commandFormData struct {
	form.ValidationError
	Chat, Got uint64
	Form      *formView
}

// CommandForm handles GET /chats/{chat}/do/{command}: the form of a command.
func (b *Board) CommandForm(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	f, err := b.Console.Form(r.Context(), who.Actor, consoleConversation(n), r.PathValue("command"))
	if err != nil {
		return err
	}
	return b.showCommandForm(w, r, who, n, newFormView(r.PathValue("command"), f), nil)
}

func (b *Board) showCommandForm(
	w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64, f *formView, formErr error,
) error {
	if err := b.addCloseWarnings(r.Context(), who, n, f); err != nil {
		return err
	}

	got, _ := strconv.ParseUint(r.FormValue("got"), 10, 53)
	data := commandFormData{Chat: n, Got: got, Form: f}
	return b.Render(w, r, who, "do", session.Page{Title: f.Title, Section: "/board", Data: &data, Err: formErr})
}

// RunCommand handles POST /chats/{chat}/do/{command}. If the command fails, it shows the form again
// with the submitted values.
func (b *Board) RunCommand(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if err := form.Parse(r); err != nil {
		return err
	}

	values := maps.Clone(r.PostForm)
	values.Del("key")
	values.Del("got")
	a, err := b.callConsole(r, n, who, func(ctx context.Context, in console.Input) (console.Response, error) {
		return b.Console.Submit(ctx, in, r.PathValue("command"), values)
	})
	if err != nil {
		return err
	}

	if a.Failed && r.PostFormValue("back") == "" {
		f, err := b.Console.Form(r.Context(), who.Actor, consoleConversation(n), r.PathValue("command"))
		if err == nil && len(f.Fields) > 0 {
			for i := range f.Fields {
				if x := &f.Fields[i]; x.Type != console.Fixed {
					x.Values = values[x.Var]
				}
			}
			return b.showCommandForm(w, r, who, n, newFormView(r.PathValue("command"), f), form.Invalid(a.Text, failedField(a)).Err())
		}
	}

	return b.showAnswer(w, r, who, a, n)
}

// callConsole calls run with console input for a chat. The form field "got" holds the user's read
// marker.
func (b *Board) callConsole(
	r *http.Request,
	chat uint64,
	who *session.Identity,
	run func(context.Context, console.Input) (console.Response, error),
) (console.Response, error) {
	got, _ := strconv.ParseUint(r.PostFormValue("got"), 10, 53)
	return b.RunConsole(r, who, consoleConversation(chat), func(ctx context.Context, in console.Input) (console.Response, error) {
		in.Previews = true
		in.Got = func(c uint64) uint64 {
			if c == chat {
				return got
			}
			return 0
		}
		return run(ctx, in)
	})
}

// showAnswer flashes the console's response and redirects to the chat, or to the path in the form
// field "back". Needs follow-up leads on to Create ticket if the console offers that.
func (b *Board) showAnswer(w http.ResponseWriter, r *http.Request, who *session.Identity, a console.Response, chat uint64) error {
	switch {
	case a.Preview != nil:
		return b.showCommandForm(w, r, who, a.Chat, newFormView(redactCommand, previewForm(a)), nil)
	case a.Text == "":
	case a.Command == redactCommand && len(a.Choices) > 0: // this page has no buttons for them
		b.FlashError(w, r, a.ForXMPP())
	case a.Refused != nil || a.Held:
		b.FlashError(w, r, a.ForWeb())
	default:
		b.FlashSuccess(w, r, a.ForWeb())
	}

	to := session.ChatURL(cmp.Or(a.Chat, chat))
	if _, err := session.Read(b.Service, r, who, desk.Reader.Chat, cmp.Or(a.Chat, chat)); err != nil && a.Reply.Seq != 0 {
		to = "/chats" // the command has passed the chat on to others
	}

	offersTicket := slices.ContainsFunc(a.Next, func(s console.NextStep) bool { return s.Form == "ticket" })
	if offersTicket && r.PathValue("command") == "followup" {
		to += "/do/ticket?" + url.Values{"got": r.PostForm["got"]}.Encode()
	}
	if back := r.PostFormValue("back"); back != "" {
		to = session.LocalPath(back)
	}
	return session.Redirect(w, r, to)
}
