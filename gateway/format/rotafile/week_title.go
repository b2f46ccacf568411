// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/textutil"
)

const (
	maxWeekTitle = 300 // bytes

	shortMonthPattern = `(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)`
	titleDatePattern  = `\d{4}[-/]\d\d?[-/]\d\d?|\d\d?[-/.]\d\d?[-/.](?:\d{4}|\d\d)|\d\d?/\d\d?|\d\d?\.\d\d?\.\B|` +
		`\d\d?[ .-]*` + shortMonthPattern + `(?:[ .,-]+\d{4})?|` + shortMonthPattern + `[ .]*\d\d?\b(?:[ ,]+\d{4})?`
)

// These match the result of normalizeTitle.
var (
	// weekLabel matches "week commencing 11", "w/c jan", "week b" and "next week".
	weekLabel = lazyregexp.New(`\b(?:week|wk|wc|w[/.][cbe]|kw|(?:kalender)?woche|semaine|semana)` +
		`(?:[ .,:-]+(?:comm|commencing|begin|beginning|begins|start|starting|starts|end|ending|ends|from|date|no|number|vom|ab|du|del)\b)*` +
		`[ .,:#(-]*(?:\d|(?:[a-d]|one|two|three|four)\b|` + shortMonthPattern + `[ .]*\d)|\b(?:this|next) week\b`)
	eachWeek   = lazyregexp.New(`\b(?:a|per|each|every|pro|jede|par|chaque|por|cada) (?:week|woche|semaine|semana)\b`)
	weekEnding = lazyregexp.New(`\b(?:(?:week|wk) end|w[/.]e)`)

	titleDate = lazyregexp.New(`\b(?:` + titleDatePattern + `)`)
	// dateRange matches "11 jan - 15 jan", "11-15 jan" and "jan 11-15".
	dateRange = lazyregexp.New(`\b(?:(` + titleDatePattern + `)[ .,]*-[ ,]*(?:(` + titleDatePattern + `)|(\d\d?)\b)|(\d\d?)[ .]*-[ ,]*(` + titleDatePattern + `))`)
	// notTheWeek marks a date on which a rota was written or takes effect.
	notTheWeek = phrases("updated? revised printed created edited modified version v[0-9]+ as effective valid from since " +
		"starts? starting begins? beginning commencing until onwards? weekly term semester stand ab gultig partir desde")
)

// parseWeekTitle reports whether a title names one week, as "Week 2", "w/c 11 Jan" and "11-15 January" do.
// start is the week's first day, or 0 if the title does not say.
func parseWeekTitle(title string, order rota.DateOrder, today desk.Day) (start desk.Day, ok bool) {
	text := eachWeek().ReplaceAllString(normalizeTitle(title), "weekly")
	label := weekLabel().FindStringIndex(text)
	if label != nil {
		text = text[label[0]:]
	}

	dates := titleDate().FindString(text)
	days := titleDays(dates, order, today)
	if weekEnding().MatchString(text) {
		for i := range days {
			days[i] -= 6
		}
	}

	start = likeliestStart(days, today)
	ok = label != nil || (isMonday(start) && !notTheWeek().MatchString(text))
	if m := dateRange().FindStringSubmatch(text); m != nil {
		if first := rangeStart(m, order, today); first != 0 {
			dates = m[0]
			start = first
			ok = true
		} else if label == nil {
			return 0, false
		}
	}

	_, rest, _ := strings.Cut(text, dates)
	if namesAnother := titleDate().MatchString(rest) && (weekLabel().MatchString(rest) || !notTheWeek().MatchString(rest)); namesAnother {
		return 0, ok
	}
	return start, ok
}

// normalizeTitle abbreviates months in English, writes "to" as a dash, and removes weekdays and filler words.
func normalizeTitle(title string) string {
	text := ordinal().ReplaceAllString(textutil.Fold(desk.CutBytes(title, maxWeekTitle)), "$1")
	text = dateWord().ReplaceAllStringFunc(rota.DashPattern().ReplaceAllString(text, "-"), func(word string) string {
		bare := strings.TrimSuffix(word, ".")
		_, dayErr := rota.ParseWeekday(bare)
		switch month := rota.MonthNamed(bare); {
		case month != 0:
			return strings.ToLower(time.Month(month).String()[:3])
		case dayErr == nil, slices.Contains([]string{"of", "the", "de"}, bare):
			return ""
		case slices.Contains([]string{"to", "through", "thru", "bis", "au", "al"}, bare):
			return "-"
		}
		return word
	})
	return strings.Join(strings.Fields(text), " ")
}

// rangeStart returns the first day of a match of dateRange, or 0 if it is longer than a week.
func rangeStart(m []string, order rota.DateOrder, today desk.Day) desk.Day {
	firstDate, lastDate := m[1], cmp.Or(m[2], m[5])
	firstDay, _ := strconv.Atoi(m[4]) // 0 unless that end is only a day of the month
	lastDay, _ := strconv.Atoi(m[3])
	firsts := titleDays(firstDate, order, today)
	lasts := titleDays(lastDate, order, today)

	var starts []desk.Day
	for length := desk.Day(1); length <= 7; length++ {
		for _, first := range firsts {
			if rota.DateOf(first+length).Day() == lastDay || slices.Contains(lasts, first+length) {
				starts = append(starts, first)
			}
		}
		for _, last := range lasts {
			if rota.DateOf(last-length).Day() == firstDay {
				starts = append(starts, last-length)
			}
		}
	}
	return likeliestStart(starts, today)
}

// titleDays returns the days that a date may mean. Without a year, it is within half a year of today.
func titleDays(date string, order rota.DateOrder, today desk.Day) (days []desk.Day) {
	const halfYear = 183

	orders := []rota.DateOrder{order}
	if order == rota.UnknownOrder {
		orders = []rota.DateOrder{rota.DayFirst, rota.MonthFirst}
	}

	year := rota.DateOf(today).Year()
	for _, order := range orders {
		if day, err := rota.ParseDateInOrder(date, order); err == nil {
			days = append(days, day)
			continue
		}

		for y := year - 1; y <= year+1; y++ {
			if day, err := rota.ParseDateInOrder(fmt.Sprint(date, " ", y), order); err == nil && daysApart(day, today) <= halfYear {
				days = append(days, day)
			}
		}
	}
	return days
}

// likeliestStart prefers a Monday, and then the day nearest to today. It returns 0 if there are no days.
func likeliestStart(days []desk.Day, today desk.Day) desk.Day {
	if slices.ContainsFunc(days, isMonday) {
		days = slices.DeleteFunc(days, func(day desk.Day) bool { return !isMonday(day) })
	}
	if len(days) == 0 {
		return 0
	}
	return slices.MinFunc(days, func(a, b desk.Day) int { return cmp.Compare(daysApart(a, today), daysApart(b, today)) })
}

func isMonday(day desk.Day) bool { return time.Weekday(day.Weekday()) == time.Monday }

func daysApart(a, b desk.Day) desk.Day { return max(a, b) - min(a, b) }
