// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// busyPatron is a patron whom Ana answers in a busy hour. Each question has a unique word.
type busyPatron struct {
	token, name string
	chat        uint64
	asked       []string // all questions
	open        string   // the one that has no answer yet, and since when
	since       time.Duration
}

// busyAnswer is what Ana says to a question.
func busyAnswer(question string) string {
	return "Shelf " + strings.TrimSuffix(strings.TrimPrefix(question, "Where is shelf "), "?") + " is here."
}

// An operator serves five patrons, two with the same name, by always opening the top chat. It must be
// the longest waiting, and every reply must reach the right patron.
func TestBrowserBusyHour(t *testing.T) {
	t.Parallel()
	for name, size := range map[string][2]int64{"1280 × 800": {1280, 800}, "zoom of 150 %": {853, 533}, "phone": {390, 844}} {
		t.Run(name, func(t *testing.T) {
			v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Board.SessionGrace = time.Hour })
			random := rand.New(rand.NewPCG(1, uint64(size[0])))
			now := time.Duration(0)
			questions := 0
			patrons := []*busyPatron{{token: "p0", name: "Mia"}, {token: "p1", name: "Mia"}, {token: "p2", name: "Tom"}, {token: "p3"}, {token: "p4", name: "Aisha"}}

			ask := func(p *busyPatron) {
				wait := time.Duration(10+random.IntN(50)) * time.Second
				v.AdvanceClock(wait)
				now += wait
				questions++
				p.open = fmt.Sprintf("Where is shelf %d?", 100+questions)
				p.since = now
				p.asked = append(p.asked, p.open)

				if p.chat == 0 {
					p.chat = v.OpenChat(p.token, p.name, p.open)
					v.Do("ana", &desk.ClaimChat{Chat: p.chat})
					return
				}
				v.PostAsPatron(p.token, p.chat, fmt.Sprint("q", questions), p.open)
			}

			s := stafftest.NewScreen(t, v)
			s.SignIn("ana")
			s.Click("#start")
			s.Do(chromedp.EmulateViewport(size[0], size[1]))

			answer := func() {
				waiting := slices.DeleteFunc(slices.Clone(patrons), func(p *busyPatron) bool { return p.open == "" })
				first := slices.MinFunc(waiting, func(a, b *busyPatron) int { return int(a.since - b.since) })
				top := fmt.Sprintf(`$("#list-mine .chat-row")?.parentElement.dataset.chat === "%d"`, first.chat)
				s.WaitFor(top)
				s.Run(`$("#list-mine .chat-row").click()`)
				const question = `all("#pane-lines li.patron").at(-1).textContent.match(/Where is shelf \d+\?/)[0]`
				s.WaitFor(fmt.Sprintf(`!$("#pane").hidden && $("#pane-title").textContent.startsWith("%d ") && %s === %q`, first.chat, question, first.open))
				s.Run(`$("#pane-text").focus()`)
				s.Say(busyAnswer(s.Text(question)))
				s.WaitFor(`$("#pane-text").value === "" && !$("#pane-lines .draft")`)
				first.open = ""
				if size[0] < 800 {
					s.Click("#pane-back")
				}
			}

			for _, p := range patrons {
				ask(p)
			}

			for range 12 {
				answer()
				if p := patrons[random.IntN(len(patrons))]; p.open == "" {
					ask(p)
				}
			}

			for slices.ContainsFunc(patrons, func(p *busyPatron) bool { return p.open != "" }) {
				answer()
			}

			for _, p := range patrons {
				var got, want []string
				for _, q := range p.asked {
					want = append(want, busyAnswer(q))
				}

				v.Read(func(rd desk.Reader) error {
					messages, err := rd.ChatMessages(p.chat, 0, 0)
					for _, m := range messages {
						if m.From == desk.FromStaff && m.Kind == desk.TextMessage {
							got = append(got, m.Text)
						}
					}
					return err
				})

				if !slices.Equal(got, want) {
					t.Errorf("%s in chat %d read %q, want %q", p.name, p.chat, got, want)
				}
			}
		})
	}
}
