// SPDX-License-Identifier: Apache-2.0

package sample

import (
	"cmp"
	_ "embed"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	// historyDays is a little over a year, so that the statistics include this month of last year.
	historyDays = 400
	// maxChatLength is longer than any generated chat, including its wait.
	maxChatLength = 30 * time.Minute
)

// Text that can go with any English script.
const (
	greeting = "{Hi, this is $me.|Hello! $me here.|Hello, you're chatting with $me.}"
	thanks   = "{Thanks!|Great, thank you|ok thanks|Thanks for your help|Thank you, $me|cheers}"
	farewell = "{You're welcome!|Glad to help.|Any time.|No problem. Come back if you need anything else.}"
	praise   = "{Quick and friendly.|$me was very helpful.|Saved me a trip.|Clear answer, thanks.|Love this service.}"
)

//go:embed chats.toml
var chatsTOML string

var alternatives = regexp.MustCompile(`\{[^{}]*\}`)

// script is the template of a chat. chats.toml describes the syntax of Text.
type script struct {
	Tag, Department, Language, Text string

	Rating  int // set only if the patron leaves unhappy
	Comment string
	FAQ     bool // an FAQ answers the question
}

type generator struct {
	rand  *rand.Rand
	words map[string][]string
	names map[string][]string
}

// Chats returns the chats of the year before now as CSV, one row per message. Their times of day
// follow now's location.
func Chats(now time.Time) ([]byte, error) {
	var file struct {
		Words map[string][]string
		Chats []script
	}
	if err := decodeTOML(chatsTOML, &file); err != nil {
		return nil, fmt.Errorf("parse chats.toml: %w", err)
	}

	g := &generator{rand: rand.New(rand.NewPCG(1, 2)), words: file.Words, names: patronNames()}
	rows := [][]string{{
		"chat id", "department", "name", "email", "page", "staff", "wait", "duration", "tags", "rating", "feedback",
		"closing fields", "answered by FAQ", "date", "author", "private", "message",
	}}

	// Scripts are dealt like cards, so each one occurs in every season.
	var deck []int
	for i, opened := range g.arrivals(now) {
		if len(deck) == 0 {
			deck = g.rand.Perm(len(file.Chats))
		}
		rows = append(rows, g.chat(i+1, opened, file.Chats[deck[0]])...)
		deck = deck[1:]
	}
	return encodeCSV(rows)
}

// arrivals returns the start times of all chats. Volume follows the academic year, the week and
// the day, and every day before today has at least one chat.
func (g *generator) arrivals(now time.Time) []time.Time {
	byMonth := [12]float64{2.6, 3.2, 3.8, 4.2, 4, 2, 1.2, 1.4, 3.6, 4.4, 4.2, 3}
	byWeekday := [7]float64{0.5, 1.2, 1.25, 1.15, 1.05, 0.8, 0.4}
	hours := []int{
		8, 9, 9, 10, 10, 10, 11, 11, 11, 11, 12, 12, 13, 13, 13,
		14, 14, 14, 14, 15, 15, 15, 16, 16, 17, 17, 18, 19, 20, 21,
	}

	var times []time.Time
	for ago := historyDays; ago >= 0; ago-- {
		day := time.Date(now.Year(), now.Month(), now.Day()-ago, 12, 0, 0, 0, now.Location())
		volume := byMonth[day.Month()-1] * byWeekday[day.Weekday()] * (0.5 + g.rand.Float64())

		for range max(1, int(math.Round(volume))) {
			t := time.Date(day.Year(), day.Month(), day.Day(), pick(g, hours), 0, g.rand.IntN(3600), 0, day.Location())
			if t.Add(maxChatLength).Before(now) {
				times = append(times, t)
			}
		}
	}
	return times
}

// chat returns the CSV rows of one chat.
func (g *generator) chat(id int, opened time.Time, s script) [][]string {
	staff := onShift(opened)
	chosen := map[string]string{"me": strings.ToUpper(staff[:1]) + staff[1:]}
	name, email := g.patron(s.Language)
	page := "https://willowmere.example/" + pick(g, []string{"", "catalogue", "help", "account"})
	lines := g.dialogue(s)
	rating, comment := g.rating(s)
	wait := min(300, 5+int(g.rand.ExpFloat64()*35))

	fields := "patron-type: " + g.patronType()
	helped := s.FAQ && g.chance(35)
	if unclaimed := helped || g.chance(6); unclaimed {
		lines = lines[:1]
		wait += 90
		staff = ""
		rating = 0
		comment = ""
		s.Tag = ""
	} else {
		fields += ", read: " + strconv.Itoa(g.readScore(s.Tag))
	}

	// The importer extends the duration to the last message.
	common := []string{
		strconv.Itoa(id), cmp.Or(s.Department, Department), name, email, page, staff,
		strconv.Itoa(wait), strconv.Itoa(wait), s.Tag, strconv.Itoa(rating), g.expand(comment, chosen), fields,
		strconv.FormatBool(helped),
	}

	var rows [][]string
	sent := opened
	for _, line := range lines {
		text, reply := strings.CutPrefix(g.expand(line, chosen), "> ")
		text, note := strings.CutPrefix(text, "# ")
		author := ""
		if reply || note {
			author = staff
		}
		message := []string{sent.Format(time.RFC3339), author, strconv.FormatBool(note), text}
		rows = append(rows, slices.Concat(common, message))

		sent = sent.Add(time.Duration(wait+10+g.rand.IntN(70)) * time.Second)
		wait = 0
	}
	return rows
}

// patron returns what a patron enters in the start form, where both fields are optional.
func (g *generator) patron(language string) (name, email string) {
	if g.chance(15) {
		return "", ""
	}

	name = pick(g, g.names[language])
	if g.chance(55) {
		email = emailOf(name)
	}
	return name, email
}

// dialogue returns the messages of a script, often with a greeting and thanks added.
func (g *generator) dialogue(s script) []string {
	lines := strings.Split(strings.TrimSpace(s.Text), "\n")
	if s.Language != "" {
		return lines
	}

	if g.chance(60) {
		lines = slices.Insert(lines, 1, "> "+greeting)
	}
	if s.Rating == 0 && g.chance(70) {
		lines = append(lines, thanks, "> "+farewell)
	}
	return lines
}

// rating returns the patron's score and comment. The score is 0 if the chat is unrated.
func (g *generator) rating(s script) (score int, comment string) {
	switch {
	case g.chance(55):
		return 0, ""
	case s.Rating != 0:
		return s.Rating, s.Comment
	case s.Language == "" && g.chance(25):
		return 5, praise
	}
	return pick(g, []int{3, 4, 4, 5, 5, 5, 5, 5}), ""
}

// expand resolves alternatives and variables. It records each variable's value in chosen.
func (g *generator) expand(text string, chosen map[string]string) string {
	text = alternatives.ReplaceAllStringFunc(text, func(group string) string {
		return pick(g, strings.Split(strings.Trim(group, "{}"), "|"))
	})

	return os.Expand(text, func(name string) string {
		if chosen[name] == "" {
			chosen[name] = pick(g, g.words[name])
		}
		return chosen[name]
	})
}

func (g *generator) chance(percent int) bool { return g.rand.IntN(100) < percent }

func pick[T any](g *generator, from []T) T { return from[g.rand.IntN(len(from))] }
