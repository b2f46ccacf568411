// SPDX-License-Identifier: Apache-2.0

package statistics

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// defaultFeedDays is the period that the statistics feed covers without a "from" parameter.
const defaultFeedDays = 365

// SetStatsFeed handles POST /figures/address, which replaces or revokes the secret URL of the
// statistics feed.
func (p *Pages) SetStatsFeed(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	secret, hash := session.NewFeedSecret(r)
	setting := desk.Setting{Name: desk.StatsSetting, Value: string(hash)}
	if _, err := p.Submit(r, who, &desk.SetSetting{Setting: setting}); err != nil {
		return err
	}

	if secret == "" {
		return p.RedirectWithSuccess(w, r, "/figures", "The feed link was revoked and no longer works.")
	}
	return p.showStats(w, r, who, session.FeedLink{On: true, Address: p.URL() + "/figures/" + secret + "/days.csv"})
}

// statsFeedFile defines one file of the statistics feed. Column names are snake_case and all
// content except topics and locations is ASCII, so that it doesn't depend on encoding and locale.
type statsFeedFile struct {
	columns []string
	read    func(desk.Reader, desk.StatsFilter, func(...any) error) error
}

// statsFeedFiles returns the feed's files by name.
func statsFeedFiles() map[string]statsFeedFile {
	return map[string]statsFeedFile{
		"days": {
			[]string{
				"date", "department", "chats", "missed", "wait_median_seconds", "wait_80_percent_seconds",
				"tickets", "tickets_open", "ratings", "rating_total",
			},
			readDailyStats,
		},
		"chats": {
			[]string{"chat", "date", "time", "department", "missed", "wait_seconds", "rating"},
			func(rd desk.Reader, f desk.StatsFilter, row func(...any) error) error {
				return rd.EachChatStats(f, func(x desk.ChatStats) error {
					date, clock := dateAndTime(x.Opened, f.Zone)
					wait := secondsOrNil(x.Wait, x.HasWait())
					return row(x.Chat, date, clock, x.Department, form.BoolToInt(x.Missed), wait, nilIfZero(x.Score))
				})
			},
		},
		"questions": {
			[]string{
				"question", "date", "time", "department", "channel", "topic", "location", "time_spent",
				"read_level", "consultation", "directional",
			},
			readRecordedStats,
		},
		"tickets": {
			[]string{"ticket", "date", "time", "department", "closed_date", "closed_time"},
			func(rd desk.Reader, f desk.StatsFilter, row func(...any) error) error {
				return rd.EachTicketStats(f, func(x desk.TicketStats) error {
					date, clock := dateAndTime(x.Opened, f.Zone)
					closed, at := dateAndTime(x.ClosedAt, f.Zone)
					return row(x.Ticket, date, clock, x.Department, closed, at)
				})
			},
		},
	}
}

func readDailyStats(rd desk.Reader, f desk.StatsFilter, row func(...any) error) error {
	f.Daily = true
	x := rd.Stats(f)
	days := slices.SortedFunc(maps.Keys(x.Days), func(a, b desk.DepartmentDay) int {
		return cmp.Or(cmp.Compare(a.Date, b.Date), cmp.Compare(a.Department, b.Department))
	})

	for _, d := range days {
		t := x.Days[d]
		err := row(d.Date, d.Department, t.Chats, t.Missed, secondsOrNil(t.Wait(50)), secondsOrNil(t.Wait(80)),
			t.Tickets, t.Open, t.Ratings, t.Stars)
		if err != nil {
			return err
		}
	}
	return nil
}

var feedTimeSpent = map[desk.TimeSpent]any{desk.TimeSpentShort: "under_5", desk.TimeSpentMedium: "5_to_15", desk.TimeSpentLong: "over_15"}

func readRecordedStats(rd desk.Reader, f desk.StatsFilter, row func(...any) error) error {
	return rd.EachRecordedStats(f, func(q desk.QuestionStats) error {
		date, clock := dateAndTime(q.At, f.Zone)
		return row(q.ID, date, clock, q.Department, q.Channel, feedText(strings.Join(q.Tags, ", ")), feedText(q.Location),
			feedTimeSpent[q.Spent], nilIfZero(uint64(q.ReadLevel)), form.BoolToInt(q.Consultation), form.BoolToInt(q.Directional && !q.Consultation))
	})
}

// feedText is a cell that users wrote. CSV files use String, and JSON files the text itself.
type feedText string

func (t feedText) String() string { return sheet.EscapeFormulas(string(t)) }

// dateAndTime splits t into two cells, because some consumers cannot parse a combined timestamp.
func dateAndTime(t desk.Time, zone *time.Location) (date, clock any) {
	if t == 0 {
		return nil, nil
	}
	at := t.Std().In(zone)
	return at.Format(time.DateOnly), at.Format(time.TimeOnly)
}

func secondsOrNil(d time.Duration, ok bool) any {
	if !ok {
		return nil
	}
	return int(d / time.Second)
}

func nilIfZero(n uint64) any {
	if n == 0 {
		return nil
	}
	return n
}

// StatsFeed handles GET /figures/{token}/{file}, which serves anonymous statistics as CSV or
// JSON.
func (p *Pages) StatsFeed(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	hash, err := p.Setting(r.Context(), desk.StatsSetting)
	if err != nil {
		return err
	}
	if !session.ValidFeedToken(r, []byte(hash)) {
		return session.NotFound("This link no longer works. An admin can create a new one on the Statistics page.")
	}

	name, kind, _ := strings.Cut(r.PathValue("file"), ".")
	file, ok := statsFeedFiles()[name]
	if !ok || (kind != "csv" && kind != "json") {
		return session.NotFound("There are days, chats and tickets, each as .csv and .json. Recorded questions are in questions.csv and questions.json.")
	}

	q := r.URL.Query()
	if q.Get("from") == "" {
		zone, err := p.ReadZone(r.Context(), q.Get("department"))
		if err != nil {
			return err
		}

		q.Set("from", p.Config.Now().In(zone).AddDate(0, 0, -defaultFeedDays).Format(time.DateOnly))
		r.URL.RawQuery = q.Encode()
	}

	_, filter, err := p.parseStatsQuery(r, p.Node())
	if err != nil {
		return err
	}

	rows := [][]any{}
	err = p.ViewStats(r, p.Node(), func(rd desk.Reader) error {
		return file.read(rd, filter, func(cells ...any) error {
			rows = append(rows, cells)
			return r.Context().Err()
		})
	})
	if err != nil {
		return err
	}

	p.deps.FeedFetched()
	if kind == "json" {
		return writeJSONRows(w, file.columns, rows)
	}

	w.Header().Set("Content-Type", session.CSVType)
	lines := [][]string{file.columns}
	for _, cells := range rows {
		line := make([]string, len(cells))
		for i, c := range cells {
			if c != nil {
				line[i] = fmt.Sprint(c)
			}
		}
		lines = append(lines, line)
	}

	return csv.NewWriter(w).WriteAll(lines)
}

// writeJSONRows writes rows as a JSON list of objects.
func writeJSONRows(w http.ResponseWriter, columns []string, rows [][]any) error {
	all := make([]map[string]any, len(rows))
	for i, cells := range rows {
		all[i] = map[string]any{}
		for n, c := range cells {
			all[i][columns[n]] = c
		}
	}
	return session.WriteJSON(w, all)
}
