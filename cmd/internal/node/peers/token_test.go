// SPDX-License-Identifier: Apache-2.0

package peers

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func sampleToken() Token {
	return Token{
		Addresses:   []string{"192.0.2.1:7400", "n1.desk.example:7400"},
		Fingerprint: strings.Repeat("ab", 32),
		Secret:      "S3CRET",
	}
}

func TestTokens(t *testing.T) {
	whole := sampleToken().String()
	got, err := ParseToken(" " + whole + "\n")
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(sampleToken(), got); diff != "" {
		t.Errorf("decoded token mismatch (-want +got):\n%s", diff)
	}

	for name, s := range map[string]string{
		"nothing":        "",
		"cut off":        whole[:len(whole)-5],
		"its end alone":  whole[20:],
		"no base64":      tokenPrefix + "äöü",
		"no JSON":        tokenPrefix + "YWJj",
		"without a node": Token{Fingerprint: strings.Repeat("ab", 32), Secret: "x"}.String(),
		"too long":       tokenPrefix + strings.Repeat("A", 5<<10),
	} {
		if _, err := ParseToken(s); err == nil || !strings.Contains(err.Error(), "refdesk token") {
			t.Errorf("%s: got %v, want an error that mentions refdesk token", name, err)
		}
	}
}

func FuzzParseToken(f *testing.F) {
	f.Add(sampleToken().String())
	f.Add(tokenPrefix)
	f.Fuzz(func(t *testing.T, s string) {
		got, err := ParseToken(s)
		if err != nil {
			return
		}
		again, err := ParseToken(got.String())
		if err != nil || !cmp.Equal(got, again) {
			t.Errorf("%q reads as %+v, and written again as %+v, %v", s, got, again, err)
		}
	})
}

// A token holds for an hour of the desk's time, whatever this machine's clock says.
func TestTokenWithClockSkew(t *testing.T) {
	for name, apart := range map[string]time.Duration{"the same": 0, "an hour ahead": time.Hour, "two hours behind": -2 * time.Hour, "days ahead": 72 * time.Hour} {
		t.Run(name, func(t *testing.T) {
			s := desktest.NewCurrentStore()
			secret, err := newSecret(t.Context(), s, time.UnixMilli(int64(s.Now())).Add(apart))
			if err == nil {
				err = s.Advance(tokenTTL - time.Minute)
			}
			if err != nil {
				t.Fatal(err)
			}

			admit := &desk.AdmitNode{
				Token:   hashSecret(secret),
				Node:    "n1",
				Address: "127.0.0.1:1",
				Key:     hashSecret("key"),
				Level:   desk.Level,
			}

			if _, err := s.Do(t.Context(), desk.Request{Actor: desk.NodeActor("n0"), Command: admit}); err != nil {
				t.Error(err)
			}
		})
	}
}
