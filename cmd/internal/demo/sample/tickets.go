// SPDX-License-Identifier: Apache-2.0

package sample

import (
	"cmp"
	_ "embed"
	"fmt"
	"math/rand/v2"
	"strconv"
	"time"

	"github.com/pelletier/go-toml/v2"
)

//go:embed tickets.toml
var ticketsTOML string

type ticket struct {
	Subject, Patron, Channel, Status, Tag, Assignee, Department string

	Messages []struct {
		DaysAgo int `toml:"days_ago"`
		Time    toml.LocalTime
		Author  string
		Note    bool
		Text    string
	}
}

func ticketHeadings() []string {
	return []string{
		"ticket id", "department", "subject", "name", "email", "status", "assignee", "tags",
		"date", "author", "private", "message", "closing fields", "original channel",
	}
}

// Tickets returns tickets of every status as CSV, one row per message. The newest is from yesterday.
func Tickets(now time.Time) ([]byte, error) {
	var file struct{ Tickets []ticket }
	if err := decodeTOML(ticketsTOML, &file); err != nil {
		return nil, fmt.Errorf("parse tickets.toml: %w", err)
	}

	g := &generator{rand: rand.New(rand.NewPCG(5, 6))}
	rows := [][]string{ticketHeadings()}
	for i, t := range file.Tickets {
		fields := ""
		if t.Status == "closed" {
			fields = "read: " + strconv.Itoa(g.readScore(t.Tag))
		}

		for _, m := range t.Messages {
			sent := time.Date(now.Year(), now.Month(), now.Day()-m.DaysAgo, m.Time.Hour, m.Time.Minute, 0, 0, now.Location())
			rows = append(rows, []string{
				strconv.Itoa(i + 1), cmp.Or(t.Department, Department), t.Subject, t.Patron, emailOf(t.Patron),
				t.Status, t.Assignee, t.Tag, sent.Format(time.RFC3339), m.Author, strconv.FormatBool(m.Note), m.Text, fields,
				t.Channel,
			})
		}
	}
	return encodeCSV(rows)
}
