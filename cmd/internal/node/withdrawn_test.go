// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/emersion/go-smtp"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
)

// ingest files an authenticated email without acknowledging it. ticket is the one that it replies to, or 0.
func (d *agingDesk) ingest(ticket uint64, from, text string, cc ...string) desk.Result {
	d.t.Helper()
	x := &desk.IngestMail{
		Group: "help", Department: department, DedupeKey: d.newID(), BodyHash: d.newID(), Kind: desk.MailHuman,
		Auth: desk.AuthPass, Silent: true, From: from, Cc: cc, Text: text,
	}
	if ticket != 0 {
		x.Candidates = []desk.MailCandidate{{Kind: desk.ByToken, Ticket: ticket}}
	}
	return d.do(d.node.ReplicatedStore().Actor(), x)
}

func TestUndoneReplyIsNotExported(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	p := d.newPatron(retained)
	p.email = "mia@patron.test"

	ticket := d.ingest(0, p.email, "Maps?").Ticket
	d.as("admin", &desk.ReplyWithFiles{Reply: desk.ReplyTicket{Ticket: ticket, Text: "Upstairs."}, Files: p.upload("sent")})
	undone := d.as("admin", &desk.ReplyWithFiles{Reply: desk.ReplyTicket{Ticket: ticket, Text: "Quenby owes."}, Files: p.upload("undone")})
	d.as("admin", &desk.UndoReply{Ticket: ticket, Entry: undone.Entry})

	forward := d.as("ben", &desk.ForwardTicket{Ticket: ticket, To: []string{"it@staff.test"}, Text: "Plotter?"}).Ticket
	undone = d.as("ben", &desk.ReplyTicket{Ticket: forward, Text: "Quenby again."})
	d.as("ben", &desk.UndoReply{Ticket: forward, Entry: undone.Entry})

	var key adminapi.APIKeyResult
	d.must(ctl.Call(t.Context(), d.cfg.Desk.Dir, "api-key add", desk.NewAPIKey{Name: "ill", Scopes: desk.APIScopes()}, &key))
	r := d.newRequest(fmt.Sprint("/api/v1/tickets/", ticket), "", nil)
	r.Host = d.cfg.HTTP.StaffHost
	r.Header.Set("Authorization", "Bearer "+key.Key)
	fromAPI, _ := d.send(r)

	table := d.staffPage("/tickets.csv", nil)
	for name, text := range map[string]string{
		"archive": p.exportPerson(),
		"CSV":     table,
		"JSON":    d.staffPage("/tickets.json", nil),
		"API":     fromAPI,
	} {
		text = strings.ToLower(text)
		if !strings.Contains(text, "upstairs") || !strings.Contains(text, "plotter") || !strings.Contains(text, ".txt") {
			t.Errorf("%s: got %s, want the other replies and their file", name, text)
		}
		if strings.Contains(text, "quenby") {
			t.Errorf("%s: got %s, want no text of an undone reply", name, text)
		}
	}
	if got := strings.Count(table, "(unsent)"); got != 2 {
		t.Errorf("the CSV marks %d messages as unsent, want 2", got)
	}

	var response struct{ Messages []map[string]any }
	d.must(json.Unmarshal([]byte(fromAPI), &response))
	unsent := slices.DeleteFunc(response.Messages, func(m map[string]any) bool { return m["unsent"] != true })
	if len(unsent) != 2 || unsent[0]["text"] != "" || unsent[0]["files"] != nil || unsent[0]["by"] != "admin" {
		t.Errorf("got unsent messages %v, want two empty ones", unsent)
	}
}

// greylistingRelay is an SMTP server that defers one recipient, and records what the others get.
type greylistingRelay struct {
	mu       sync.Mutex
	deferred string
	received map[string][][]byte // by recipient
}

type greylistingSession struct {
	relaySession
	relay *greylistingRelay
	to    []string
}

func (s *greylistingSession) Reset() { s.to = nil }

func (s *greylistingSession) Rcpt(to string, _ *smtp.RcptOptions) error {
	s.relay.mu.Lock()
	defer s.relay.mu.Unlock()

	if to == s.relay.deferred {
		return &smtp.SMTPError{Code: 451, EnhancedCode: smtp.EnhancedCode{4, 2, 2}, Message: "mailbox full"}
	}
	s.to = append(s.to, to)
	return nil
}

func (s *greylistingSession) Data(r io.Reader) error {
	raw, err := io.ReadAll(r)

	s.relay.mu.Lock()
	defer s.relay.mu.Unlock()
	for _, to := range s.to {
		s.relay.received[to] = append(s.relay.received[to], raw)
	}
	return err
}

func TestDeferredCcGetsTheChangedReply(t *testing.T) {
	testenv.SkipIfShort(t)
	const patron, cc, mentioned = "mia@patron.test", "cy@patron.test", "quenby@patron.test"

	for name, remove := range map[string]func(ticket uint64) desk.Command{
		"redaction": func(ticket uint64) desk.Command { return &desk.RedactTicket{Ticket: ticket, Word: mentioned} },
		"erasure":   func(uint64) desk.Command { return &desk.Erase{Person: desk.PersonByContact(mentioned)} },
	} {
		t.Run(name, func(t *testing.T) {
			relay := &greylistingRelay{deferred: cc, received: map[string][][]byte{}}
			server := smtp.NewServer(smtp.BackendFunc(func(*smtp.Conn) (smtp.Session, error) { return &greylistingSession{relay: relay}, nil }))
			d := newAgingDesk(t, "mail.server="+serveUntilCleanup(t, server.Serve, server.Close))
			d.setUpLibrary()

			ticket := d.ingest(0, patron, "Who has the atlas?", cc).Ticket
			d.as("ana", &desk.ReplyTicket{Ticket: ticket, Text: "It is on loan to " + mentioned + " until May."})
			d.advance(2 * time.Minute)
			testenv.Eventually(t, "the Cc is deferred", func() bool {
				return slices.ContainsFunc(recordsOf[desk.MailOut](d), func(m *desk.MailOut) bool {
					return m.State == desk.OutDeferred && slices.Equal(m.To, []string{cc})
				})
			})

			d.as("admin", remove(ticket))
			testenv.Eventually(t, "no record has the text", func() bool { return !strings.Contains(d.storedText(), mentioned) })

			relay.mu.Lock()
			relay.deferred = ""
			relay.mu.Unlock()
			d.advance(10 * time.Minute)
			d.waitForDelivery()

			relay.mu.Lock()
			defer relay.mu.Unlock()
			if len(relay.received[patron]) != 1 || len(relay.received[cc]) != 1 {
				t.Fatalf("the patron got %d emails and the Cc %d, want one each", len(relay.received[patron]), len(relay.received[cc]))
			}
			first := mail.Parse(t.Context(), bytes.NewReader(relay.received[patron][0]))
			late := mail.Parse(t.Context(), bytes.NewReader(relay.received[cc][0]))
			if strings.Contains(late.Text+late.HTML, "quenby") || !strings.Contains(late.Text, "until May") {
				t.Errorf("the Cc got %q, want the reply without the address", late.Text)
			}
			if late.MessageID != first.MessageID || len(late.Recipients()) != 2 {
				t.Errorf("the Cc got %s for %v, want %s for both", late.MessageID, late.Recipients(), first.MessageID)
			}
		})
	}
}
