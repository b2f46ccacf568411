// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
)

// clientFrame is a frame sent by the page. Type determines which other fields are used.
type clientFrame struct {
	Type    string              `json:"type"`
	ID      string              `json:"id"`      // say, run, form, duty, tell: for matching the answer
	Page    string              `json:"page"`    // hello: the page's own id
	Account string              `json:"account"` // hello: the account that the page names
	Tickets uint64              `json:"tickets"` // hello: seq at which the page read its tickets; 0 if it shows none
	Recall  []uint64            `json:"recall"`  // hello: seqs of the notifications in the tab's bell that do not wait
	Rows    int64               `json:"rows"`    // hello, older: read rows of each kind that the bell should list
	Epoch   uint64              `json:"epoch"`   // hello
	After   uint64              `json:"after"`   // hello: last seq received
	Show    string              `json:"show"`    // online, away or off; in hello, the page's last known value
	Chat    uint64              `json:"chat"`    // 0 if not specific to a chat
	To      string              `json:"to"`      // tell, mark: a colleague's account
	Text    string              `json:"text"`    // say, tell; used: the name of a saved reply
	Command string              `json:"command"` // run, form
	Values  map[string][]string `json:"values"`  // run
	Seq     uint64              `json:"seq"`     // got: last seq displayed in Chat; moved: last seq received; mark: last seq read
	Held    uint64              `json:"held"`    // drop: the number of an earlier held message
	On      bool                `json:"on"`      // typing, duty
	Seconds uint64              `json:"seconds"` // duty: for how long; 0 = the default
}

// serverFrame is a frame sent to the page. Type determines which other fields are used.
type serverFrame struct {
	Type       string        `json:"type"`
	ID         string        `json:"id,omitempty"`
	Epoch      uint64        `json:"epoch,omitempty"`
	Seq        uint64        `json:"seq,omitempty"`
	Reset      bool          `json:"reset,omitempty"` // ready: the page must discard its cached chats; chat: Lines replace its messages
	Show       string        `json:"show,omitempty"`
	Board      *board        `json:"board,omitempty"`
	Changes    *boardChanges `json:"changes,omitempty"`
	Chat       uint64        `json:"chat,omitempty"`
	Head       *chatState    `json:"head,omitempty"`
	Lines      []chatMessage `json:"lines,omitempty"`
	Line       *chatMessage  `json:"line,omitempty"`
	Text       string        `json:"text,omitempty"`
	Link       string        `json:"link,omitempty"`    // told: the path of a page that shows more
	Label      string        `json:"label,omitempty"`   // told: the text of the link
	Button     *command      `json:"button,omitempty"`  // told: a command for the chat
	Alert      bool          `json:"alert,omitempty"`   // told: alert the user, whichever chat is open
	Danger     bool          `json:"danger,omitempty"`  // the notification is about a patron who may be in danger
	While      string        `json:"while,omitempty"`   // told: valid only while the patron waits in this chat state
	At         desk.Time     `json:"at,omitempty"`      // told, message; held: the desk's time
	Waits      bool          `json:"waits,omitempty"`   // told, message: "bell" frames list it, and read markers cover it
	Unread     bool          `json:"unread,omitempty"`  // in Notices
	Notices    []serverFrame `json:"notices,omitempty"` // bell: "told" and "message" frames
	Older      bool          `json:"older,omitempty"`   // bell: there are more read rows than it lists
	Held       []heldText    `json:"held,omitempty"`    // held: in all chats
	Count      int           `json:"count,omitempty"`   // team: unread messages
	By         string        `json:"by,omitempty"`
	Ticket     uint64        `json:"ticket,omitempty"`  // writing, ticket
	Seconds    uint64        `json:"seconds,omitempty"` // writing: TTL of the indicator; 0 if typing stopped
	From       string        `json:"from,omitempty"`    // message: the sender's account, for replying
	On         bool          `json:"on,omitempty"`
	Urgent     bool          `json:"urgent,omitempty"` // ring: a colleague calls for help
	Shown      bool          `json:"shown,omitempty"`  // seen: shown, not only received
	Form       *formView     `json:"form,omitempty"`
	Answer     *answer       `json:"answer,omitempty"`
	Code       string        `json:"code,omitempty"`
	RetryAfter int           `json:"retry_after,omitempty"`

	BellOnly bool `json:"bell_only,omitempty"` // told, message: not for the top bar
	InPane   bool `json:"in_pane,omitempty"`   // told: an open chat shows the same fact
	Routine  bool `json:"routine,omitempty"`   // told: it leaves the top bar by itself
	Withheld bool `json:"withheld,omitempty"`  // told: as console.Response.Withheld

	Topic string `json:"topic,omitempty"` // told: it replaces the chat's earlier notification with this topic
}

// answer is the response to a request frame. It is sent after the command has committed.
type answer struct {
	Command string `json:"command,omitempty"`
	Posted  bool   `json:"posted,omitempty"` // the text was posted to the patron
	Note    bool   `json:"note,omitempty"`
	Held    bool   `json:"held,omitempty"` // held back: !send sends it
	Refused string `json:"refused,omitempty"`
	Text    string `json:"text,omitempty"`
	Chat    uint64 `json:"chat,omitempty"`
	Seq     uint64 `json:"seq,omitempty"`
	Line    uint64 `json:"line,omitempty"`
	Steps   []step `json:"steps,omitempty"`  // suggested next actions
	Failed  string `json:"failed,omitempty"` // validation error that keeps the form open
	Field   string `json:"field,omitempty"`  // the form field that Failed refers to

	Confirm  *formView `json:"confirm,omitempty"`  // the form that completes the command
	Withheld bool      `json:"withheld,omitempty"` // see console.Response.Withheld
}

// step is a follow-up action, shown as a button below an answer.
type step struct {
	Label string `json:"label"`
	Text  string `json:"text"`           // console input that the button submits
	Form  string `json:"form,omitempty"` // the command whose form it opens instead
}

func answerOf(a console.Response) *answer {
	out := &answer{
		Command: a.Command,
		Posted:  a.Posted,
		Note:    a.Note,
		Held:    a.Held,
		Text:    a.ForWeb(),
		Chat:    a.Chat,
		Seq:     a.Reply.Seq,
		Line:    a.Reply.MessageNumber,

		Withheld: a.Withheld,
	}

	if a.Preview != nil {
		out.Text = "Nothing was redacted yet."
		out.Confirm = newFormView(redactCommand, previewForm(a))
	}
	if a.Failed {
		out.Failed = a.Text
		out.Field = failedField(a)
	}
	if a.Refused != nil {
		out.Refused = string(a.Refused.Code)
	}

	for _, s := range a.Buttons() {
		out.Steps = append(out.Steps, step{Label: s.Label, Text: s.Command, Form: s.Form})
	}
	return out
}

// formView is a command's form as the board shows it.
type formView struct {
	Command      string  `json:"command"`
	Title        string  `json:"title"`
	Instructions string  `json:"instructions,omitempty"`
	Fields       []field `json:"fields"`

	Warnings []string `json:"warnings,omitempty"`
	KeepOpen bool     `json:"keep_open,omitempty"` // cancelling is the default
}

// field is one field of a form, in the terms of XEP-0004 §3.3.
type field struct {
	Var      string   `json:"var"`
	Label    string   `json:"label"`
	Type     string   `json:"type"`
	Values   []string `json:"values"`
	Options  []option `json:"options"`
	Required bool     `json:"required"`
}

// option is one choice of a list.
type option struct {
	Label string `json:"label"`
	Value string `json:"value"`
	On    bool   `json:"on"`
}

// newFormView converts a console form to its wire format.
func newFormView(command string, f console.Form) *formView {
	out := &formView{Command: command, Title: f.Title, Instructions: f.Instructions, Fields: []field{}}
	for _, x := range f.Fields {
		y := field{
			Var:      x.Var,
			Label:    x.Label,
			Type:     string(x.Type),
			Required: x.Required,
			Values:   append([]string{}, x.Values...),
			Options:  []option{},
		}

		for _, o := range x.Options {
			y.Options = append(y.Options, option{
				Label: o.Label,
				Value: o.Value,
				On:    slices.Contains(x.Values, o.Value),
			})
		}
		out.Fields = append(out.Fields, y)
	}

	return out
}
