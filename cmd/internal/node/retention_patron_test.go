// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"mime/multipart"
	"net/url"
	"strings"
	"time"

	"github.com/emersion/go-smtp"

	"refdesk/cluster/desk"
)

// patron is the patron of a scenario. Its methods fill every field of their channel with a marker, so
// a new field of chats, forms or emails needs one line here.
type patron struct {
	*agingDesk
	lifetime     lifetime
	name, email  string
	token        string
	chat, ticket uint64
	forward      uint64
	messageID    string // of their last email
}

func (d *agingDesk) newPatron(lifetime lifetime) *patron {
	p := &patron{agingDesk: d, lifetime: lifetime}
	p.token = base64.RawURLEncoding.EncodeToString([]byte(d.newID()))
	p.chooseIdentity()
	return p
}

func (p *patron) chooseIdentity() {
	p.name = p.word("given name") + " " + p.word("family name")
	p.email = p.address("email address")
}

func (p *patron) optsOut() bool { return p.lifetime == notKept || p.lifetime == notKeptButListed }

// word returns a marker for a field that retention deletes.
func (p *patron) word(field string) string { return p.newMarker(p.lifetime, field) }

func (p *patron) address(field string) string { return strings.ToLower(p.word(field)) + "@patron.test" }

// text returns a value for a field that retention masks. It has the patron's name and an email
// address. In a chat that is not kept, ordinary words have to go too.
func (p *patron) text(field string) string {
	if p.optsOut() {
		return "About " + p.word(field)
	}
	return "For " + p.name + " at " + p.address(field)
}

func (p *patron) question() string {
	return p.text("question") + "\nIs " + barcode + " the same as ISBN " + isbn + " or " + catalogueLink + questionEnd
}

// call posts to the patrons' API, and records the chat or ticket in the response.
func (p *patron) call(path string, body map[string]any) {
	p.t.Helper()
	data, err := json.Marshal(body)
	p.must(err)

	var created struct {
		Chat   uint64 `json:"chat,string"`
		Ticket uint64 `json:"ticket,string"`
	}
	if response := p.post("/api/v1"+path, "application/json", data); response != "" {
		p.must(json.Unmarshal([]byte(response), &created))
	}
	p.chat = max(p.chat, created.Chat)
	p.ticket = max(p.ticket, created.Ticket)
}

func (p *patron) post(path, contentType string, body []byte) string {
	p.t.Helper()
	r := p.newRequest(path, contentType, body)
	r.Header.Set("Authorization", "Bearer "+p.token)
	response, _ := p.send(r)
	return response
}

// postWithFile posts a multipart form with an attachment.
func (p *patron) postWithFile(path string, fields map[string]string) {
	p.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for name, value := range fields {
		p.must(form.WriteField(name, value))
	}

	file, err := form.CreateFormFile("file", p.word("file name")+".txt")
	p.must(err)
	_, err = file.Write([]byte(p.name))
	p.must(errors.Join(err, form.Close()))
	p.post(path, form.FormDataContentType(), body.Bytes())
}

// request returns the fields that chats and questions share.
func (p *patron) request() map[string]any {
	return map[string]any{
		"id":          p.newID(),
		"department":  department,
		"question":    p.question(),
		"name":        p.name,
		"email":       p.email,
		"fields":      map[string]string{"course": p.word("pre-chat answer"), p.word("field name"): p.word("extra field")},
		"page_fields": map[string]string{"Account": p.word("page field")},
	}
}

func (p *patron) openChat() {
	p.t.Helper()
	request := p.request()
	request["token"] = p.token
	request["page_url"] = "https://library.test/account/" + p.word("page URL")
	if p.optsOut() {
		request["keep_transcript"] = false
	}

	p.call("/chats", request)
	p.inChat("messages", map[string]any{"id": p.newID(), "text": p.text("message")})
}

// openChatWithoutEmail moves the patron's address from the form to a message.
func (p *patron) openChatWithoutEmail() {
	p.t.Helper()
	email := p.email
	p.email = ""
	p.openChat()
	p.inChat("messages", map[string]any{"id": p.newID(), "text": email})
}

func (p *patron) inChat(action string, body map[string]any) {
	p.t.Helper()
	p.call(fmt.Sprintf("/chats/%d/%s", p.chat, action), body)
}

func (p *patron) leave() {
	p.t.Helper()
	p.inChat("leave", map[string]any{})
}

// answerChat claims the chat and fills in everything that staff can.
func (p *patron) answerChat() {
	p.t.Helper()
	p.as("ana", &desk.ClaimChat{Chat: p.chat})
	p.postWithFile(fmt.Sprintf("/api/v1/chats/%d/files", p.chat), nil)
	p.as("ana", &desk.PostChatMessage{Chat: p.chat, Kind: desk.NoteMessage, Text: p.text("chat note")})
	p.as("ana", &desk.HoldText{Chat: p.chat, Text: p.word("held message"), Why: "slip"})
	p.as("ana", &desk.TagChat{Chat: p.chat, Fields: []desk.FieldValue{{Name: "remark", Value: p.word("chat field")}}})
	p.as("ana", &desk.PostChatMessage{Chat: p.chat, Text: p.text("chat reply")})
	if !p.optsOut() {
		p.proposeFAQ(p.chat)
	}
}

func (p *patron) proposeFAQ(number uint64) {
	p.t.Helper()
	p.as("admin", &desk.ProposeFAQ{Number: number, Question: p.word("proposed question"), Answer: p.word("proposed answer")})
}

func (p *patron) closeChat() {
	p.t.Helper()
	p.as("ana", &desk.CloseChat{Chat: p.chat, Tags: []string{"loans"}})
}

func (p *patron) askByAPI() {
	p.t.Helper()
	p.call("/questions", p.request())
}

func (p *patron) askByForm() {
	p.t.Helper()
	p.postWithFile("/form/"+department, map[string]string{
		"question": p.question(), "name": p.name, "email": p.email, "Library card": p.word("form field"),
		"subject": p.text("subject"), "referrer": "https://catalogue.test/record?id=" + p.word("form link"),
		"kept-file:" + p.word("kept file name") + ".txt": base64.StdEncoding.EncodeToString([]byte(p.name)),
	})
	p.findTicket()
}

// sendEmail delivers an email over SMTP, as a reply to the previous one if there is one.
func (p *patron) sendEmail() {
	p.t.Helper()
	const helpAddress = department + "@desk.test"
	references := "<" + p.address("References") + "> " + p.messageID
	p.messageID = "<" + p.address("Message-ID") + ">"
	message := strings.Join([]string{
		"From: " + p.name + " <" + p.email + ">",
		"To: " + helpAddress,
		"Cc: " + p.word("Cc name") + " <" + p.address("Cc") + ">",
		"Reply-To: " + p.word("Reply-To name") + " <" + p.address("Reply-To") + ">",
		"Subject: " + p.text("subject"),
		"Date: " + p.now().Std().Format(time.RFC1123Z),
		"Message-ID: " + p.messageID,
		"References: " + references,
		"Organization: " + p.word("other header"),
		"Content-Type: multipart/mixed; boundary=part",
		"",
		"--part",
		"",
		"CAUTION: This email originated from outside of " + p.word("trimmed text") + ".",
		"",
		p.question(),
		"-- ",
		p.name,
		"--part",
		"Content-Disposition: attachment; filename=" + p.word("attachment name") + ".txt",
		"",
		p.word("attachment"),
		"--part--",
	}, "\n")

	client, err := smtp.Dial(p.cfg.Mail.Listen)
	p.must(err)
	defer client.Close()
	p.must(client.SendMail(p.email, []string{helpAddress}, strings.NewReader(message)))
	p.findTicket()
}

// findTicket looks up the patron's newest ticket.
func (p *patron) findTicket() {
	for _, t := range recordsOf[desk.Ticket](p.agingDesk) {
		if t.Address() == p.email || (t.Chat != 0 && t.Chat == p.chat) {
			p.ticket = t.Number
		}
	}
}

// answerTicket fills in everything that staff can, and sends a reply with the default status.
func (p *patron) answerTicket() {
	p.t.Helper()
	p.as("admin", &desk.AddNoteWithFiles{
		Note: desk.AddNote{Ticket: p.ticket, Text: p.text("ticket note")}, Files: p.upload("note attachment"),
	})
	p.as("admin", &desk.SetTicketFields{Ticket: p.ticket, Fields: []desk.FieldValue{{Name: "remark", Value: p.word("ticket field")}}})
	p.staffPage(fmt.Sprintf("/tickets/%d/reply", p.ticket), url.Values{
		"text": {p.text("ticket reply")}, "cc": {p.address("added Cc")},
	})
	if p.lifetime != openWork { // proposals expire even if the ticket stays open
		p.proposeFAQ(p.ticket)
	}
	p.as("admin", &desk.SaveForwardDraft{Ticket: p.ticket, Draft: desk.ForwardDraft{
		To: p.address("Forward form"), Cc: p.address("Forward form Cc"), Subject: p.word("Forward form subject"),
		Text: p.word("Forward form text"), Files: p.upload("Forward form attachment"),
	}})
	p.as("ben", &desk.SaveDraft{
		Ticket: p.ticket, Text: p.word("draft"), Note: p.word("draft note"), Also: p.address("draft Cc"),
		Options: desk.ReplyOptions{Cc: []string{p.address("parsed draft Cc")}},
	})
}

// upload stores a file as the admin, and returns its ID as a list of attachments.
func (p *patron) upload(field string) []string {
	p.t.Helper()
	hash, size, err := p.node.ReplicatedStore().Files.Put(p.t.Context(), strings.NewReader(p.word(field)), desk.MaxFile)
	p.must(err)

	id := p.newID()
	p.as("admin", &desk.AddFile{File: id, Hash: hash, Name: p.word(field+" name") + ".txt", Type: "text/plain", Size: uint64(size)})
	return []string{id}
}

func (p *patron) closeTicket() {
	p.t.Helper()
	p.as("admin", &desk.SetTicketState{Ticket: p.ticket, State: desk.TicketClosed, NoAnswer: true})
}
