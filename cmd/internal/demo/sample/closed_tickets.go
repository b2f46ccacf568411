// SPDX-License-Identifier: Apache-2.0

package sample

import (
	"cmp"
	_ "embed"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	// ticketsPerHundredChats gives about one ticket a day.
	ticketsPerHundredChats = 35
	// maxTicketLength is longer than any generated ticket stays open.
	maxTicketLength = 4 * 24 * time.Hour
	// firstClosedTicketID keeps the IDs apart from those of Tickets, which the importer would take for
	// the same tickets.
	firstClosedTicketID = 1001
)

//go:embed closed_tickets.toml
var closedTicketsTOML string

// ticketScript is the template of a ticket. closed_tickets.toml describes the syntax of Text.
type ticketScript struct{ Subject, Tag, Department, Text string }

// ClosedTickets returns the closed email and form tickets of the year before now as CSV, one row per
// message.
func ClosedTickets(now time.Time) ([]byte, error) {
	var file struct {
		Words   map[string][]string
		Tickets []ticketScript
	}
	if err := decodeTOML(closedTicketsTOML, &file); err != nil {
		return nil, fmt.Errorf("parse closed_tickets.toml: %w", err)
	}

	g := &generator{rand: rand.New(rand.NewPCG(7, 8)), words: file.Words}
	names := patronNames()[""][len(featuredPatrons()):]
	rows := [][]string{ticketHeadings()}
	for i, opened := range g.arrivals(now) {
		if g.chance(ticketsPerHundredChats) && opened.Add(maxTicketLength).Before(now) {
			rows = append(rows, g.closedTicket(firstClosedTicketID+i, opened, pick(g, names), pick(g, file.Tickets))...)
		}
	}
	return encodeCSV(rows)
}

// closedTicket returns the CSV rows of one ticket.
func (g *generator) closedTicket(id int, opened time.Time, patron string, s ticketScript) (rows [][]string) {
	staff := onShift(g.nextEmail(opened))
	firstName, _, _ := strings.Cut(patron, " ")
	chosen := map[string]string{"me": strings.ToUpper(staff[:1]) + staff[1:], "patron": firstName}

	department := cmp.Or(s.Department, Department)
	channel := pick(g, []string{"email", "email", "form"})
	fields := ""
	if department == Department {
		fields = "read: " + strconv.Itoa(g.readScore(s.Tag))
	}
	common := []string{strconv.Itoa(id), department, g.expand(s.Subject, chosen), patron, emailOf(patron), "closed", staff, s.Tag}

	sent := opened
	for line := range strings.Lines(strings.TrimSpace(s.Text)) {
		line, reply := strings.CutPrefix(strings.TrimSpace(line), "> ")
		author := ""
		text := "{Hello,|Hi,|Dear library,}\n\n" + line + "\n\n{Thanks,|Best wishes,|Regards,}\n$patron"
		if reply {
			author = staff
			text = "Dear $patron,\n\n" + line + "\n\n$me"
		}

		message := []string{sent.Format(time.RFC3339), author, "false", g.expand(text, chosen), fields, channel}
		rows = append(rows, slices.Concat(common, message))
		sent = g.nextEmail(sent)
	}
	return rows
}

// nextEmail returns when an email that was sent at t is answered: within a day, and between 8:00 and
// 18:00.
func (g *generator) nextEmail(t time.Time) time.Time {
	t = t.Add(time.Duration(20+g.rand.IntN(240)) * time.Minute)
	for t.Hour() < 8 || t.Hour() >= 18 {
		t = t.Add(time.Hour)
	}
	return t
}
