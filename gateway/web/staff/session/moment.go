// SPDX-License-Identifier: Apache-2.0

package session

import (
	"cmp"
	"context"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

// DisplayTime is a time, formatted for a page.
type DisplayTime struct {
	ISO  string // for the datetime attribute
	Text string // "today 14:05", "3 Nov 09:12", "3 Nov 2025"
	Zone string // IANA name

	Exact    string // like Text, but always with the time of day: "3 Nov 2025 09:12"
	Absolute string // always with the date, year and time of day, for printing
}

// Zone returns the time zone for a department's records, or the default zone if department is "".
func (s *Service) Zone(rd desk.Reader, department string) *time.Location {
	return cmp.Or(s.Config.Zone, rota.ZoneFor(rd, department))
}

// ReadZone is like Zone, for callers outside a View.
func (s *Service) ReadZone(ctx context.Context, department string) (*time.Location, error) {
	return desk.Get(ctx, s, s.Node(), func(rd desk.Reader) *time.Location { return s.Zone(rd, department) })
}

// MomentFor formats a time in a department's time zone. See Zone.
func (s *Service) MomentFor(rd desk.Reader, department string, t desk.Time) DisplayTime {
	return s.MomentIn(s.Zone(rd, department), t)
}

// MomentIn formats a time in the given zone. The zero time becomes empty.
func (s *Service) MomentIn(zone *time.Location, t desk.Time) DisplayTime {
	if t == 0 {
		return DisplayTime{}
	}

	at := t.Std().In(zone)
	now := s.Config.Now().In(zone)
	m := DisplayTime{ISO: at.Format(time.RFC3339), Zone: zone.String(), Absolute: at.Format("2 Jan 2006 15:04")}
	day := func(t time.Time) time.Time {
		y, m, d := t.Date()
		return time.Date(y, m, d, 0, 0, 0, 0, time.UTC)
	}

	switch days := day(now).Sub(day(at)) / (24 * time.Hour); {
	case days == 0:
		m.Text = "today " + at.Format("15:04")
	case days == 1:
		m.Text = "yesterday " + at.Format("15:04")
	case days == -1:
		m.Text = "tomorrow " + at.Format("15:04")
	case at.Year() == now.Year():
		m.Text = at.Format("2 Jan 15:04")
	default:
		m.Text = at.Format("2 Jan 2006")
		m.Exact = m.Absolute
	}

	m.Exact = cmp.Or(m.Exact, m.Text)
	return m
}

// momentFormatter returns MomentFor for the templates of one request. Zones are read on first use,
// so that error pages render without the store.
func (s *Service) momentFormatter(ctx context.Context) func(string, desk.Time) (DisplayTime, error) {
	zones := map[string]*time.Location{}
	return func(department string, t desk.Time) (DisplayTime, error) {
		if zones[department] == nil {
			zone, err := s.ReadZone(ctx, department)
			if err != nil {
				return DisplayTime{}, err
			}
			zones[department] = zone
		}
		return s.MomentIn(zones[department], t), nil
	}
}
