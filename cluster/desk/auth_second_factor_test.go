// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// Wrong codes are counted per account. After a few, one correct code is refused, but two are always
// accepted.
func TestWrongCodes(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	recovery := func(c string) string { return strings.Repeat(c, 64) }

	must(t, s.Admin(&desk.SetSecondFactor{
		Account:  "ana",
		Secret:   []byte("x"),
		Recovery: []string{recovery("a"), recovery("b"), recovery("c"), recovery("d")},
		Step:     10,
	}))

	use := func(x desk.UseSecondFactor) string {
		t.Helper()
		x.Account = "ana"
		x.Count = true
		result, err := do(t, s, desk.Request{Actor: desk.NodeActor("n0"), Command: &x})
		must(t, err)
		return result.Value
	}

	wants := func(known bool, want desk.RequiredCodes) {
		t.Helper()
		must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
			f := r.SecondFactor("ana")
			if got := r.RequiredCodes(f, known, s.Now()); got != want {
				t.Errorf("in a known browser %v: %v wanted; want %v", known, got, want)
			}
			return nil
		}))
	}

	wrong := desk.UseSecondFactor{Recovery: recovery("0")}
	for i, known := range []bool{false, true} {
		wants(known, desk.OneCode)
		wrong.Known = known
		for n := range 5 {
			want := desk.WrongCode
			if n == 4 {
				want = desk.LastWrongCode
			}
			if got := use(wrong); got != want {
				t.Errorf("wrong code %d: %q", n+1, got)
			}
		}

		wants(known, desk.TwoCodes)
		step := uint64(20 + 10*i)
		for name, x := range map[string]desk.UseSecondFactor{
			"a right one": {Step: step}, "a recovery code": {Recovery: recovery("a")}, "the same one twice": {Recovery: recovery("a"), Second: recovery("a")},
			"a right one and a wrong one": {Recovery: recovery("a"), Second: recovery("0")}, "two that were used": {Step: 10, InARow: true},
		} {
			x.Known = known
			if got := use(x); got != desk.WrongCode {
				t.Errorf("%s: got %q, want %q", name, got, desk.WrongCode)
			}
		}

		two := desk.UseSecondFactor{Known: known, Step: step, InARow: true}
		if got := use(two); got != "" {
			t.Errorf("two codes in a row: %q", got)
		}
	}

	wants(true, desk.OneCode) // the owner has authenticated, which does not help a guesser in another browser
	wants(false, desk.TwoCodes)
	if got := use(desk.UseSecondFactor{Recovery: recovery("a"), Second: recovery("c")}); got != "" {
		t.Errorf("two recovery codes: %q", got)
	}

	must(t, s.Advance(25*time.Hour))
	wants(false, desk.OneCode)
	if got := use(desk.UseSecondFactor{Recovery: recovery("c")}); got != desk.WrongCode {
		t.Errorf("a recovery code that was used: %q", got)
	}
	if got := use(desk.UseSecondFactor{Recovery: recovery("b")}); got != "" {
		t.Errorf("a recovery code the day after: %q", got)
	}
}
