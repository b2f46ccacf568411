// SPDX-License-Identifier: Apache-2.0

package api

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web"
	"refdesk/gateway/web/internal/input"
)

const (
	defaultLimit = 50
	maxParameter = 1000 // characters
)

var listParameters = []string{"department", "from", "to", "q", "limit", "cursor"}

// parseQuery parses the parameters of a list, and limits it to the key's departments.
func (c *call) parseQuery(scope string) (q desk.OpenedSearch, err error) {
	values, err := parseParameters(c.r.URL.RawQuery)
	if err != nil {
		return q, err
	}

	var only string
	if values.Has("department") {
		d, err := c.department(scope, values.Get("department"))
		if err != nil {
			return q, err
		}
		only = d.ID
	}

	err = c.view(func(rd desk.Reader) error {
		q.Zone = rota.ZoneFor(rd, only)
		for _, d := range rd.DepartmentNames() {
			switch {
			case !c.key.Allows(scope, d.ID):
			case only == "" || only == d.ID:
				q.Departments = append(q.Departments, d.ID)
			default:
				q.OtherDepartments = append(q.OtherDepartments, d.ID)
			}
		}
		return nil
	})
	if err != nil {
		return q, err
	}

	q.ReadsBothKinds = c.key.Has(desk.ScopeReadChats) && c.key.Has(desk.ScopeReadTickets)
	q.Text = values.Get("q")
	q.Cursor = values.Get("cursor")
	q.Limit, err = strconv.Atoi(cmp.Or(values.Get("limit"), strconv.Itoa(defaultLimit)))
	if err != nil || q.Limit < 1 || q.Limit > desk.MaxAPIPage {
		return q, web.Invalid("limit", fmt.Sprintf("Send a number from 1 to %d.", desk.MaxAPIPage))
	}

	q.From, q.To, err = parsePeriod(values.Get("from"), values.Get("to"), q.Zone)
	return q, err
}

// parseParameters rejects unknown and repeated parameters, which would otherwise widen a filter
// unnoticed.
func parseParameters(query string) (url.Values, error) {
	values, err := url.ParseQuery(query)
	if err != nil {
		return nil, web.BadRequest("The query string is not properly URL-encoded.")
	}

	for _, name := range slices.Sorted(maps.Keys(values)) {
		value := values.Get(name)
		switch {
		case !slices.Contains(listParameters, name):
			return nil, web.Invalid(shorten(name), "The parameters are "+strings.Join(listParameters, ", ")+".")
		case len(values[name]) > 1:
			return nil, web.Invalid(name, "Send this parameter only once.")
		case !utf8.ValidString(value):
			return nil, web.Invalid(name, "The value is not valid UTF-8.")
		}

		if err := checkLength(name, value, maxParameter); err != nil {
			return nil, err
		}
		values.Set(name, input.CleanLine(value))
	}
	return values, nil
}

// parsePeriod returns the half-open period between two optional dates or times. A last date is
// included.
func parsePeriod(first, last string, zone *time.Location) (from, to desk.Time, err error) {
	parse := func(field, value string, addDays int, unset desk.Time) (desk.Time, error) {
		if value == "" {
			return unset, nil
		}
		if day, err := time.ParseInLocation(time.DateOnly, value, zone); err == nil {
			return desk.TimeOf(day.AddDate(0, 0, addDays)), nil
		}

		// An offset's + arrives as a space unless the client has escaped it.
		at, err := time.Parse(time.RFC3339, strings.ToUpper(strings.ReplaceAll(value, " ", "+")))
		if err != nil {
			return 0, web.Invalid(field, "Send a date such as 2026-03-01, or a time such as 2026-03-01T14:30:00Z.")
		}
		return desk.TimeOf(at), nil
	}

	from, errFrom := parse("from", first, 0, math.MinInt64)
	to, errTo := parse("to", last, 1, math.MaxInt64)
	if err := cmp.Or(errFrom, errTo); err != nil {
		return 0, 0, err
	}
	if to < from {
		return 0, 0, web.Invalid("to", "The period ends before it begins.")
	}
	return from, to, nil
}
