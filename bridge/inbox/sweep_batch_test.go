// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// scanCounter is a store that counts the records that scans yield.
type scanCounter struct {
	*mailtest.Desk
	scanned int
}

func (c *scanCounter) View(_ context.Context, by desk.Actor, f func(desk.Reader) error) error {
	return c.Store.Read(func(src desk.ReadTx) error { return desk.View(scanCounterTx{src, c}, by, f) })
}

type scanCounterTx struct {
	desk.ReadTx
	counter *scanCounter
}

func (tx scanCounterTx) Scan(t desk.Table, r desk.Range) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		tx.ReadTx.Scan(t, r)(func(key string, data []byte) bool {
			tx.counter.scanned++
			return yield(key, data)
		})
	}
}

// fileLinkedTickets makes n linked tickets of a patron, each with an email in Done and a reply in Sent.
func (s swept) fileLinkedTickets(name string, n int) {
	s.t.Helper()
	var previous uint64
	var replies []string
	for i := range n {
		s.desk.Advance(time.Minute) // or the emails would count as a flood
		raw := from(name, fmt.Sprintf("Message-ID: <%s%d@patron.test>", name, i), fmt.Sprint("Subject: Volume ", i))
		result, err := s.inbox.Receive(s.t.Context(), Envelope{Mailbox: s.cfg.User}, strings.NewReader(raw))
		if err != nil {
			s.t.Fatal(err)
		}

		if previous != 0 {
			s.desk.Staff("ana", &desk.LinkTickets{Ticket: result.Ticket, Other: previous})
		}
		previous = result.Ticket

		reply, _ := s.reply(result.Ticket, name)
		replies = append(replies, reply)
		s.drop(donePath, raw)
	}
	s.drop(s.sentPath(), replies...)
}

// Judging a removed email of a linked ticket scans all tickets, so doing that for each batch is quadratic.
func TestFirstSweepOfLinkedTicketsIsLinear(t *testing.T) {
	testenv.SkipIfShort(t)
	scannedPerTicket := func(n int) int {
		s := sweptAt(newHosted(t, mailtest.StartGmail))
		s.fileLinkedTickets("bob", 2)
		s.fileLinkedTickets("ann", n)
		s.erase("ann")

		store := &scanCounter{Desk: s.desk}
		s.inbox.store = store
		sweeper := newSweeper(NewMailbox(s.cfg, s.inbox))
		sweeper.sentInterval = 0 // ends each batch after one email
		if err := sweeper.sweep(t.Context()); err != nil {
			t.Fatal(err)
		}

		s.assertFolder(donePath, "bob bob")
		s.assertFolder(s.sentPath(), "bob bob")
		s.assertUnmatched(0)
		t.Logf("%d tickets: %d records scanned", n, store.scanned)
		return store.scanned / n
	}

	small := scannedPerTicket(25)
	large := scannedPerTicket(sweepBatchSize + 50)
	if large > 2*small {
		t.Errorf("got %d records scanned per ticket for a large mailbox, want about %d as for a small one", large, small)
	}
}

func TestDownloadLimitHoldsUpNoDownloadedEmail(t *testing.T) {
	s := sweptAt(newHosted(t, mailtest.StartGmail))
	s.fileLinkedTickets("ann", 3)
	s.erase("ann")

	sweeper := newSweeper(NewMailbox(s.cfg, s.inbox))
	sweeper.sentInterval = 0
	goal, err := sweeper.readGoal(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	err = sweeper.withPass(t.Context(), goal, func(p *sweepPass) error {
		unknown, _, err := p.sweepIndexed(t.Context(), donePath)
		if err != nil {
			return err
		}

		p.sentPath = ""
		p.day = s.desk.Now()
		p.downloaded = gmailDailyDownload - 1
		_, err = p.sweepAll(t.Context(), unknown)
		return err
	})
	if !errors.Is(err, errDownloadLimit) {
		t.Fatalf("got %v, want %v", err, errDownloadLimit)
	}
	s.assertFolder(donePath, "ann ann")
}
