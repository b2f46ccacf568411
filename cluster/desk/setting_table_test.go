// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"cmp"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
)

func TestParseSetting(t *testing.T) {
	const refused = "refused"
	for name, cases := range map[string]map[string]string{
		desk.PushSetting:           {"on": "on", " ON ": "on", "off": "", "": "", "yes": refused},
		desk.SecondFactorSetting:   {"Admins": "admins", "off": "", "leads": refused},
		desk.IdleDaysSetting:       {"30": "30", "030": "30", "0": "", "off": "", "3651": refused, "-1": refused, "30s": refused, "soon": refused},
		desk.TextYearsSetting:      {"3": "3", "": "", "off": refused, "0": refused, "101": refused},
		desk.DeadlineSetting:       {"90": "1m30s", "1m30s": "1m30s", "9": refused, "2h": refused, "off": refused},
		desk.AddressSetting:        {"Desk.Example/": "https://desk.example", "https://desk.example/chat": refused, "10.0.0.1": refused},
		desk.StaffDomainSetting:    {"Library.Example.": "library.example", "bücherei.example": "bücherei.example", "not a domain!": refused, "ana@library.example": refused},
		desk.ColorSetting:          {"#7A1F3D": "#7a1f3d", "7a1f3d": "#7a1f3d", "red": refused},
		desk.CampusSetting:         {"192.0.2.9/24, 2001:DB8::1": "192.0.2.0/24 2001:db8::1", "192.0.2.0/2": refused, "192.0.2.*": refused},
		desk.ParametersSetting:     {"?docid=alma99&vid=x, docid": "docid vid"},
		desk.UrgentContactsSetting: {"Ana, ben ana": "ana ben"},
		desk.HelplineSetting:       {"In danger?\r\nCall 112.": "In danger? Call 112.", strings.Repeat("long ", 300): refused},
	} {
		s, _ := desk.SettingNamed(name)
		for typed, want := range cases {
			got, ok := s.Parse(typed)
			if !ok {
				got = refused
			}
			if got != want {
				t.Errorf("%s %.30q is %q, want %q", name, typed, got, want)
			}
		}
	}
}

func TestTableOfSettings(t *testing.T) {
	for _, s := range desk.Settings() {
		if s.Description == "" || s.Kind == "" || (s.Kind == desk.TextKind && s.Example == "") || (s.Page != "" && (s.Set == "" || s.Unset == "")) {
			t.Errorf("%s lacks its sentence, its kind, an example, or what its page says afterwards", s.Name)
		}
		if s.Kind == desk.SwitchKind && s.Default != "" {
			t.Errorf("%s couldn't be switched off, because off is stored as nothing; name the switch for the opposite", s.Name)
		}
		if _, ok := s.Parse(cmp.Or(s.Example, s.Default)); !ok {
			t.Errorf("%s refuses its own example", s.Name)
		}
	}

	for _, name := range []string{"desk.id", desk.StatsSetting} {
		if _, listed := desk.SettingNamed(name); listed {
			t.Errorf("%s is listed", name)
		}
	}

	deadline, _ := desk.SettingNamed(desk.DeadlineSetting)
	if usual := desk.Timeouts(); deadline.Default != strconv.Itoa(int(clockDefault(usual, desk.TimeoutClaimDeadline)/time.Second)) {
		t.Errorf("the setting's default is %s, which differs from the timeout's", deadline.Default)
	}
}

func TestSeconds(t *testing.T) {
	for typed, want := range map[string]uint64{"": 0, "0": 0, "0s": 0, "90": 90, " 90S ": 90, "1m30s": 90, "soon": 1 << 31, "-5s": 1 << 31, "99999999999": 1 << 31} {
		if got := desk.Seconds(typed); got != want {
			t.Errorf("%q is %d, want %d", typed, got, want)
		}
	}
}

func clockDefault(all []desk.TimeoutInfo, c desk.Timeout) time.Duration {
	for _, i := range all {
		if i.Timeout == c {
			return i.Default
		}
	}
	return 0
}

// assertSettingRoundTrips asserts that an accepted value survives a round trip through Format and Parse.
func assertSettingRoundTrips(t interface{ Fatalf(string, ...any) }, s desk.SettingInfo, typed string) {
	value, ok := s.Parse(typed)
	if !ok || value == "" {
		return
	}
	if again, ok := s.Parse(s.Format(value)); !ok || again != value {
		t.Fatalf("%s: %q is stored as %q, and that as %q (%v)", s.Name, typed, value, again, ok)
	}
}

func TestSettingsRoundTrip(t *testing.T) {
	piece := rapid.SampledFrom([]string{"on", "Off", "1", "90", "m", "s", ".", "/", " ", "\n", "\x00", "https://", "#7A1f3d", "é", "İ", "=", "&", "“", "'", "admins", "a"})
	rapid.Check(t, func(t *rapid.T) {
		assertSettingRoundTrips(t, rapid.SampledFrom(desk.Settings()).Draw(t, "setting"), strings.Join(rapid.SliceOfN(piece, 0, 5).Draw(t, "typed"), ""))
	})
}

func FuzzSetting(f *testing.F) {
	for _, s := range desk.Settings() {
		f.Add(s.Example)
	}
	f.Fuzz(func(t *testing.T, typed string) {
		for _, s := range desk.Settings() {
			assertSettingRoundTrips(t, s, typed)
		}
	})
}
