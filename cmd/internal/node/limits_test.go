// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"mime/multipart"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// sizeLimit is a limit of docs/reference/limits.md. The value is the manual's, not the code's constant.
type sizeLimit struct {
	name  string
	value int
	try   func(size int) error
}

// errServer marks a failure that is not a proper rejection.
var errServer = errors.New("server error")

func assertLimits(t *testing.T, limits []sizeLimit) {
	t.Helper()
	for _, l := range limits {
		if err := l.try(l.value); err != nil {
			t.Errorf("%s of %d: got %v, want success", l.name, l.value, err)
		}

		err := l.try(l.value + 1)
		if err == nil || errors.Is(err, errServer) || errors.Is(err, &desk.Error{Code: desk.Invalid, Field: desk.FieldCommand}) {
			t.Errorf("%s of %d: got %v, want a rejection by its own limit", l.name, l.value+1, err)
		}
	}
}

func letters(n int) string { return strings.Repeat("x", n) }

// wideLetters returns n characters of four bytes each.
func wideLetters(n int) string { return strings.Repeat("𠮷", n) }

// greekBytes returns n bytes that take three times as many in a form.
func greekBytes(n int) string { return strings.Repeat("λ", n/2) + letters(n%2) }

// tryRequest returns an error unless the request succeeds.
func tryRequest(r *http.Request) error {
	response, err := http.DefaultTransport.RoundTrip(r)
	if err != nil {
		return err // the server may close the connection instead of reading too large a body
	}
	defer response.Body.Close()

	body, _ := io.ReadAll(response.Body)
	if _, main, isPage := bytes.Cut(body, []byte(`id="error-title"`)); isPage {
		body = main
	}

	switch status := response.StatusCode; {
	case status >= http.StatusInternalServerError || status == http.StatusTooManyRequests:
		return fmt.Errorf("%w: %s", errServer, response.Status)
	case status >= http.StatusBadRequest:
		return fmt.Errorf("%s: %.300s", response.Status, body)
	}
	return nil
}

// multipartRequest returns a POST of a form with files.
func (d *agingDesk) multipartRequest(path string, fields url.Values, files ...string) *http.Request {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for name := range fields {
		d.must(form.WriteField(name, fields.Get(name)))
	}
	for i, content := range files {
		part, err := form.CreateFormFile("file", fmt.Sprintf("file%d.txt", i))
		d.must(err)
		_, err = io.WriteString(part, content)
		d.must(err)
	}

	d.must(form.Close())
	return d.newRequest(path, form.FormDataContentType(), body.Bytes())
}

func (d *agingDesk) tryAsAdmin(r *http.Request) error {
	r.Host = d.cfg.HTTP.StaffHost
	for _, cookie := range d.cookies {
		r.AddCookie(cookie)
	}
	return tryRequest(r)
}

func (d *agingDesk) tryStaffForm(path string, form url.Values) error {
	return d.tryAsAdmin(d.newRequest(path, "application/x-www-form-urlencoded", []byte(form.Encode())))
}

func (d *agingDesk) tryCommand(account string, c desk.Command) error {
	_, err := d.node.ReplicatedStore().Do(d.t.Context(), desk.Request{Actor: desk.StaffActor(account, ""), Command: c})
	return err
}

func (p *patron) tryAsPatron(r *http.Request) error {
	r.Header.Set("Authorization", "Bearer "+p.token)
	return tryRequest(r)
}

func (p *patron) tryCall(path string, body map[string]any) error {
	data, err := json.Marshal(body)
	p.must(err)
	return p.tryAsPatron(p.newRequest("/api/v1"+path, "application/json", data))
}

// numbered returns n different short texts.
func numbered(n int) (texts []string) {
	for i := range n {
		texts = append(texts, fmt.Sprint("text ", i))
	}
	return texts
}

// halves returns two texts of size bytes in total.
func halves(size int) []string { return []string{letters(size / 2), strings.Repeat("y", size-size/2)} }

func TestPatronSizeLimits(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t, "http.campus_networks=127.0.0.0/8") // for the rate limits
	d.setUpLibrary()
	d.connect("ana")
	p := d.newPatron(openWork)
	p.openChat()
	chat := fmt.Sprint("/chats/", p.chat)

	ask := func(fields url.Values, files ...string) error {
		form := url.Values{"question": {"Where?"}, "email": {"ada@patron.test"}}
		maps.Copy(form, fields)
		return tryRequest(d.multipartRequest("/form/"+department, form, files...))
	}
	field := func(name string) func(int) error {
		return func(n int) error { return ask(url.Values{name: {wideLetters(n)}}) }
	}

	assertLimits(t, []sizeLimit{
		{"chat question", 4000, func(n int) error {
			other := d.newPatron(openWork)
			return other.tryCall("/chats", map[string]any{"id": d.newID(), "token": other.token, "department": department, "question": wideLetters(n)})
		}},
		{"chat message", 4000, func(n int) error {
			return p.tryCall(chat+"/messages", map[string]any{"id": d.newID(), "text": wideLetters(n)})
		}},
		{"chat file", 10 << 20, func(n int) error {
			return p.tryAsPatron(d.multipartRequest("/api/v1"+chat+"/files", url.Values{"id": {d.newID()}}, letters(n)))
		}},
		{"request body", 64 << 10, func(n int) error {
			body := fmt.Appendf(nil, `{%*s`, n-1, `"text": "Hello", "id": "`+d.newID()+`"}`)
			return p.tryAsPatron(d.newRequest("/api/v1"+chat+"/messages", "application/json", body))
		}},
		{"name", 100, func(n int) error { return ask(url.Values{"name": {letters(n)}}) }},
		{"bytes of a name", 200, func(n int) error { return ask(url.Values{"name": {wideLetters(n/4) + letters(n%4)}}) }},
		{"form message", 4000, field("question")},
		{"form subject", 2000, field("subject")},
		{"form answer", 2000, field("field.course")},
		{"form link", 8000, field("referrer")},
		{"email address", 254, func(n int) error {
			start := letters(64) + "@" + letters(63) + "." + letters(63) + "."
			return ask(url.Values{"email": {start + letters(n-len(start+".test")) + ".test"}})
		}},
		{"all text of a form", 32 << 10, func(n int) error {
			link := wideLetters(8000)
			return ask(url.Values{"referrer": {link}, "question": {letters(n - len("\n\nLink: "+link))}})
		}},
		{"encoded form", 64 << 10, func(n int) error {
			body := "email=ada@patron.test&question=Where&thanks="
			body += letters(n - len(body))
			return tryRequest(d.newRequest("/form/"+department, "application/x-www-form-urlencoded", []byte(body)))
		}},
		{"form files", 10, func(n int) error { return ask(nil, numbered(n)...) }},
		{"size of form files", 10 << 20, func(n int) error { return ask(nil, halves(n)...) }},
	})

	p.answerChat()
	p.closeChat()
	assertLimits(t, []sizeLimit{{"rating comment", 4000, func(n int) error {
		return p.tryCall(chat+"/rating", map[string]any{"score": 4, "comment": wideLetters(n)})
	}}})
}

func TestStaffSizeLimits(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t, "clocks.mail_hold=1s")
	d.setUpLibrary()
	p := d.newPatron(openWork)
	p.askByAPI()
	ticket := fmt.Sprint("/tickets/", p.ticket)

	upload := func(files []string) (ids []string) {
		for _, content := range files {
			hash, size, err := d.node.ReplicatedStore().Files.Put(t.Context(), strings.NewReader(content), desk.MaxFile)
			d.must(err)
			id := d.newID()
			d.as("admin", &desk.AddFile{File: id, Hash: hash, Name: "file.txt", Type: "text/plain", Size: uint64(size)})
			ids = append(ids, id)
		}
		return ids
	}
	reply := func(files []string) error {
		return d.tryCommand("admin", &desk.ReplyWithFiles{Reply: desk.ReplyTicket{Ticket: p.ticket, Text: "Attached."}, Files: upload(files)})
	}
	setField := func(label string, options []string) error {
		field := desk.CustomField{Name: "topic", Label: label, Choices: options}
		return d.tryCommand("admin", &desk.SetCustomField{Department: department, Field: field})
	}

	assertLimits(t, []sizeLimit{
		{"logo", 100 << 10, func(n int) error {
			return d.tryAsAdmin(d.multipartRequest("/widget", d.fillForm("/widget?department="+department, nil), "GIF89a"+letters(n-6)))
		}},
		{"signature", 1000, func(n int) error {
			return d.tryStaffForm("/devices/profile", url.Values{"public_name": {"Rosa"}, "signature": {wideLetters(n)}})
		}},
		{"reply", 32 << 10, func(n int) error { return d.tryStaffForm(ticket+"/reply", url.Values{"text": {greekBytes(n)}}) }},
		{"note", 32 << 10, func(n int) error { return d.tryStaffForm(ticket+"/note", url.Values{"text": {greekBytes(n)}}) }},
		{"drafts of a reply and a note", 32 << 10, func(n int) error {
			return d.tryCommand("ben", &desk.SaveDraft{Ticket: p.ticket, Text: letters(n), Note: letters(n)})
		}},
		{"FAQ", 32 << 10, func(n int) error {
			return d.tryStaffForm("/faqs/new", url.Values{"question": {d.newID()}, "answer": {greekBytes(n)}, "state": {"published"}})
		}},
		{"staff form", 512 << 10, func(n int) error {
			form := url.Values{"text": {""}, "unused": slices.Repeat([]string{letters(32_000)}, 16)}
			form.Set("text", letters(n-len(form.Encode())))
			return d.tryStaffForm(ticket+"/note", form)
		}},
		{"attachments", 20, func(n int) error { return reply(numbered(n)) }},
		{"size of a reply's file", 25 << 20, func(n int) error { return d.tryAsAdmin(d.multipartRequest(ticket+"/files", nil, letters(n))) }},
		{"size of a reply's files", 50 << 20, func(n int) error {
			return reply(append(slices.Repeat([]string{letters(10 << 20)}, 4), halves(n-40<<20)...))
		}},
		{"size of a forward's files", 10 << 20, func(n int) error {
			return d.tryCommand("admin", &desk.ForwardTicket{
				Ticket: p.ticket, To: []string{"it@campus.test"}, Subject: "Scans", Text: "Attached.", Files: upload(halves(n)),
			})
		}},
		{"options", 50, func(n int) error { return setField("Topic", numbered(n)) }},
		{"label", 100, func(n int) error { return setField(letters(n), numbered(2)) }},
		{"option", 100, func(n int) error { return setField("Topic", []string{letters(n), "other"}) }},
		{"free text", 200, func(n int) error {
			return d.tryCommand("admin", &desk.SetTicketFields{Ticket: p.ticket, Fields: []desk.FieldValue{{Name: "remark", Value: letters(n)}}})
		}},
		{"search", 1000, func(n int) error {
			if strings.Contains(d.staffPage("/search?q="+letters(n), nil), "too long") {
				return errors.New("the search was shortened")
			}
			return nil
		}},
	})

	// What was accepted must also reach the recipient.
	d.must(testenv.Poll(func() error {
		for _, m := range recordsOf[desk.MailOut](d) {
			if m.State != desk.OutSent {
				return fmt.Errorf("email %d: got state %v, want sent", m.ID, m.State)
			}
		}
		return nil
	}))
}

func TestRoomSizeLimits(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")

	ana := desk.StaffActor("ana", recordsOf[desk.Session](d)[0].ID)
	d.do(ana, &desk.JoinRoom{Department: department, Secret: make([]byte, 32)})
	try := func(c desk.Command) error {
		_, err := d.node.ReplicatedStore().Do(t.Context(), desk.Request{Actor: ana, Command: c})
		return err
	}

	assertLimits(t, []sizeLimit{
		{"message", 60 << 10, func(n int) error { return try(&desk.PostRoomMessage{Department: department, Body: letters(n)}) }},
		{"subject", 1000, func(n int) error { return try(&desk.SetRoomSubject{Department: department, Subject: wideLetters(n)}) }},
	})
}
