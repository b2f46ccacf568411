// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"strconv"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/web"
	"refdesk/gateway/wording"
)

// openRequest is the body of POST /chats.
type openRequest struct {
	ID         string `json:"id"`
	Token      string `json:"token"`
	Department string `json:"department"`
	Staff      string `json:"staff"`
	Question   string `json:"question"`
	Name       string `json:"name"`
	Email      string `json:"email"`
	Locale     string `json:"locale"`
	PageURL    string `json:"page_url"`
	PageTitle  string `json:"page_title"`

	Fields         map[string]string `json:"fields"`
	PageFields     map[string]string `json:"page_fields"`
	KeepTranscript *bool             `json:"keep_transcript"` // false deletes the transcript when the chat ends
	BanMarks       []string          `json:"ban_marks"`
	Invited        bool              `json:"invited"` // the patron accepted a proactive invitation
}

// openResponse is the response of POST /chats.
type openResponse struct {
	Chat  string   `json:"chat"`
	Seq   uint64   `json:"seq"`
	Epoch uint64   `json:"epoch"`
	Nodes []string `json:"nodes"`
}

// command validates the request and converts it to an OpenChat. The command omits the node ID, so
// that a retry on another node is identical; presence is committed separately.
func (o *openRequest) command(fields []chatField, parameters []string) (patron, *desk.OpenChat, error) {
	if err := validateClientID(o.ID); err != nil {
		return patron{}, nil, err
	}

	hash, ok := hashToken(o.Token)
	if !ok {
		return patron{}, nil, web.Invalid("token", "The token must be 32 random bytes in base64url without padding.")
	}
	if o.Department == "" || len(o.Department) > 64 {
		return patron{}, nil, web.Invalid("department", "A department is required.")
	}

	c := &desk.OpenChat{ID: o.ID, Department: o.Department, PageURL: sanitizePageURL(o.PageURL, parameters)}
	chosen := chosenOptions(fields, o.Fields)
	copied := copy(c.Answers[:], chosen)
	copy(c.MoreAnswers[:], chosen[copied:])
	c.NoStore = o.KeepTranscript != nil && !*o.KeepTranscript
	c.Invited = o.Invited
	c.PageTitle = wording.TruncateAtWord(cleanLine(o.PageTitle), maxTitle)

	var errs [5]error
	c.Question, errs[0] = longText("question", o.Question)
	c.Name, errs[1] = shortText("name", o.Name, 100)
	c.Email, errs[2] = shortText("email", o.Email, 254)
	c.Locale, errs[3] = shortText("locale", o.Locale, 35)
	c.Question, c.FieldLines, errs[4] = withAllFields(c.Question, c.Locale, fields, o.Fields, o.PageFields)
	c.ExtraLines = extraLines(c.FieldLines, fields, o.Fields)
	return patron{hash: hash, requestStart: time.Now()}, c, cmp.Or(errs[:]...)
}

// maxTitle is the length of a page's title in code points. The domain allows 300 bytes.
const maxTitle = 70

// openChat handles POST /chats.
func (s *Service) openChat(w http.ResponseWriter, r *http.Request) error {
	var body openRequest
	if err := readBody(r, &body); err != nil {
		return err
	}

	all, err := s.departmentViews(r.Context())
	if err != nil {
		return err
	}

	v := all.byID(body.Department)
	if v.ID != "" {
		body.Department = v.ID // an archived department's successor
	}

	parameters, err := s.allowedURLParams(r.Context())
	if err != nil {
		return err
	}

	p, command, err := body.command(v.acceptedIn(desk.AskInWidget), parameters)
	if err != nil {
		return err
	}
	if !s.titles.Load() {
		command.PageTitle = ""
	}
	command.Staff = v.asked(body.Staff).Account
	command.Danger = danger.InText(command.Question)

	if err := s.limitNetwork(r, s.chatRate, "", "Too many chats are being opened from this network."); err != nil {
		p := web.AsProblem(err)
		p.Form = chatPath(body.Department)
		return p
	}

	banned, err := s.isBanned(r, body.Department, body.BanMarks)
	if err == nil && banned { // to a banned patron, the department appears closed
		err = openChatProblem(body.Department, v, &desk.Error{Code: desk.Offline, Field: desk.FieldDepartment})
	}
	if err != nil {
		return err
	}

	// If the token already has a chat, OpenChat appends a message, so the message rate limit
	// applies too, even on a campus network.
	if ok, wait := s.messageRate.Take("open " + p.hash); !ok {
		return web.Throttled(wait, "Too many questions at once; send this one again with the same id.")
	}

	result, err := s.commitOpen(r, p, command)
	if err != nil {
		return openChatProblem(body.Department, v, err)
	}

	p.chat = result.Chat
	s.recordClientIP(r, p.chat)
	s.presence.touch(p)
	s.presence.messageSent(p) // in case the token already had a chat

	// The client will read the chat from this node next, so wait until it is applied here. A
	// timeout is harmless, since reads wait as well.
	_ = s.waitApplied(r.Context(), result.Seq)
	at, err := desk.Get(r.Context(), s.store, p.actor(), desk.Reader.Cursor)
	if err != nil {
		return err
	}

	return writeJSON(w, createdStatus(result.Replayed || !result.Opened), openResponse{
		Chat:  strconv.FormatUint(result.Chat, 10),
		Seq:   result.Seq,
		Epoch: at.Epoch,
		Nodes: append([]string{}, s.server.Nodes()...),
	})
}

// commitOpen commits OpenChat within the limits on chat length and email addresses.
func (s *Service) commitOpen(r *http.Request, p patron, command *desk.OpenChat) (result desk.Result, err error) {
	existing, err := desk.Get(r.Context(), s.store, p.actor(), desk.Reader.OwnChat)
	if err != nil {
		return result, err
	}
	if existing != nil {
		p.chat = existing.Number
		if err := s.limitLength(r.Context(), p, command.ID); err != nil {
			return result, err
		}
	}

	retry := existing != nil && existing.ID == command.ID && existing.Email == command.Email
	if command.Email != "" && !retry {
		const tooMany = "Too many email addresses come from this network; wait, or open the chat without one."
		if err := s.limitMail(r, tooMany); err != nil {
			return result, err
		}
		defer func() { s.refundMail(r, err) }()
	}

	return s.commit(r.Context(), p.actor(), p.key(command.ID), command)
}

// openChatProblem converts an OpenChat error. For a closed department it adds the next opening time
// and the path of the question form.
func openChatProblem(department string, v departmentView, err error) error {
	switch {
	case errors.Is(err, errNoDepartment):
		return web.Invalid("department", "There is no such department.")
	case errors.Is(err, &desk.Error{Code: desk.Offline}):
		p := web.AsProblem(err)
		p.Form = chatPath(department)
		p.NextOpen = v.NextOpen
		if v.State == string(desk.StateTickets) {
			p.Detail = "This department answers by email. Send the question with its form."
			p.Form = v.questionPath()
		}
		return p
	}
	return err
}

// chatStatus is the response of GET /chats/{chat}.
type chatStatus struct {
	Chat       string     `json:"chat"`
	Department string     `json:"department"`
	State      string     `json:"state"` // waiting, claimed, missed, closed
	By         string     `json:"by,omitempty"`
	Place      int        `json:"place,omitempty"`
	Wait       int        `json:"wait_seconds,omitempty"`   // while waiting: 80th percentile of wait times
	Danger     bool       `json:"danger,omitempty"`         // while waiting: the messages suggest a crisis
	Ticket     uint64     `json:"ticket,omitempty"`         // ticket that continues the chat by email
	Contact    *time.Time `json:"contact_until,omitempty"`  // deadline for leaving an email address
	Promised   *time.Time `json:"promised_until,omitempty"` // when staff promised to respond
	Opened     time.Time  `json:"opened"`
	Now        time.Time  `json:"now"` // by this node's clock
	Until      *time.Time `json:"writable_until,omitempty"`
	NoRating   bool       `json:"no_rating,omitempty"` // the chat has ended, but don't ask for a rating
	Seq        uint64     `json:"seq"`
	Epoch      uint64     `json:"epoch"`

	TicketEmail string `json:"ticket_email,omitempty"` // see ticketAddress
	CheckEmail  bool   `json:"check_email,omitempty"`  // staff seem to have mistyped TicketEmail

	PendingEmail string `json:"pending_email,omitempty"` // see pendingAddress

	EmailReplaced bool `json:"email_replaced,omitempty"` // see addressReplaced

	NoEmail bool `json:"no_email,omitempty"` // see desk.Reader.OwesNoEmail

	PromiseReplied bool `json:"promise_replied,omitempty"` // staff have replied since they set Promised
}

// getChat handles GET /chats/{chat}.
func (s *Service) getChat(w http.ResponseWriter, r *http.Request, p patron) error {
	s.presence.touch(p)
	now := s.cfg.Now().UTC()
	v, err := desk.Read(r.Context(), s.store, p.actor(), func(rd desk.Reader) (chatStatus, error) {
		return readStatus(rd, p.chat, now)
	})
	if err != nil {
		return err
	}

	v.Ticket, err = s.ticketOf(r.Context(), p.chat)
	if err == nil && v.Ticket != 0 {
		v.TicketEmail, v.CheckEmail, err = s.ticketAddress(r.Context(), p.chat)
	}
	if err == nil {
		v.PendingEmail, err = s.pendingAddress(r.Context(), p.chat)
	}
	if err == nil {
		v.EmailReplaced, err = s.addressReplaced(r.Context(), p.chat)
	}
	if err == nil {
		v.NoEmail, err = s.owesNoEmail(r.Context(), p.chat)
	}
	if err != nil {
		return err
	}
	return writeJSON(w, http.StatusOK, v)
}

// readStatus reads the status of a chat.
func readStatus(rd desk.Reader, number uint64, now time.Time) (chatStatus, error) {
	chat, err := rd.Chat(number)
	if err != nil {
		return chatStatus{}, err
	}

	c := rd.Cursor()
	v := chatStatus{
		Chat: strconv.FormatUint(chat.Number, 10), Department: chat.Department, State: string(chat.State),
		Opened: chat.Opened.Std(), Promised: chat.Promise.Until.OrNil(), Now: now, Seq: c.Seq, Epoch: c.Epoch,
		PromiseReplied: chat.Promise.Replied,
	}

	if chat.ContactUntil > desk.TimeOf(now) {
		v.Contact = chat.ContactUntil.OrNil()
	}

	over := chat.Left() || chat.EndTime() != 0
	if over || chat.State == desk.Waiting {
		v.Danger, err = danger.InChat(rd, chat)
		if err != nil {
			return v, err
		}

		unsuitable := chat.Unrated || v.Danger || chat.CloseReason == desk.EndedBanned || chat.CloseReason == desk.EndedSilent
		v.NoRating = over && (unsuitable || !chat.CanBeRated())
	}

	switch chat.State {
	case desk.Waiting:
		v.Wait = 60 * rd.WaitMinutes(chat.Department, desk.TimeOf(now))
		v.Place, err = rd.QueuePosition(chat.Number)
	case desk.Claimed:
		v.By = rd.PublicName(chat.Owner)
	case desk.Closed, desk.Dismissed, desk.Ticketed:
		if chat.EndedWaiting() {
			v.State = string(desk.Missed)
			return v, nil
		}
		v.State = string(desk.Closed)
		v.By, v.Until, err = closeDetails(rd, chat)
	}

	return v, err
}

// closeDetails returns who closed a chat and the deadline for reopening it with a message, which is
// nil if it cannot be reopened.
func closeDetails(rd desk.Reader, chat *desk.Chat) (by string, writable *time.Time, err error) {
	if chat.State == desk.Closed {
		by = rd.PublicName(chat.ClosedBy)
	}
	until, err := rd.WritableUntil(chat.Number)
	return by, until.OrNil(), err
}

// ticketOf returns the number of the ticket that continues a chat, or 0. It reads as the node,
// since patrons cannot read tickets but may know their own ticket's number.
func (s *Service) ticketOf(ctx context.Context, chat uint64) (uint64, error) {
	return desk.Get(ctx, s.store, desk.NodeActor(s.cfg.Node), func(rd desk.Reader) uint64 {
		if t, err := rd.PromisedTicket(chat); err == nil {
			return t.Number
		}
		return 0
	})
}
