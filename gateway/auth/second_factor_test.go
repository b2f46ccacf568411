// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"encoding/base64"
	"errors"
	"fmt"
	"net/netip"
	"testing"
	"testing/synctest"
	"time"

	"github.com/pquerna/otp/totp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// factors are the second factors of a desk in memory.
type factors struct{ *desktest.Store }

func (x factors) SecondFactor(ctx context.Context, account string, known bool) (f *desk.SecondFactor, wanted desk.RequiredCodes, err error) {
	err = x.View(ctx, desk.NodeActor("n0"), func(r desk.Reader) error {
		f = r.SecondFactor(account)
		wanted = r.RequiredCodes(f, known, x.Now())
		return nil
	})
	return f, wanted, err
}

func (x factors) Use(ctx context.Context, c *desk.UseSecondFactor) (desk.Result, error) {
	return x.Do(ctx, desk.Request{Actor: desk.NodeActor("n0"), Command: c})
}

// TestSecondFactorDuringGuessing: whoever has the phone gets in at once, in a new browser of the same
// network in which somebody else never stops trying.
func TestSecondFactorDuringGuessing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := newService(t)
		store := factors{desktest.NewCurrentStore()}
		for _, err := range []error{store.Library(), store.Admin(&desk.RaiseLevel{Level: desk.Level})} {
			if err != nil {
				t.Fatal(err)
			}
		}

		now := store.Now().Std()
		key, err := s.Enrol("ana", "Willow Library", "")
		if err != nil {
			t.Fatal(err)
		}

		secret, err := s.openSecret("ana", key.Sealed)
		if err != nil {
			t.Fatal(err)
		}

		code := func(later time.Duration) string {
			c, err := totp.GenerateCode(secret, now.Add(later))
			if err != nil {
				t.Fatal(err)
			}
			return c
		}

		x, _, ok, err := s.VerifyEnrolmentCode("ana", key.Sealed, code(-30*time.Second), now)
		if err != nil || !ok {
			t.Fatalf("got ok = %v, %v; want success", ok, err)
		}
		if err := store.Admin(x); err != nil {
			t.Fatal(err)
		}

		began := time.Now()
		for i := range 200 {
			err := s.TwoFactor(t.Context(), store, "ana", EnteredCodes{Code: fmt.Sprintf("%06d", i), Next: fmt.Sprintf("%06d", i+1)}, WebAttempt{From: office}, now)
			if condition(err) != NotAuthorized {
				t.Fatalf("try %d: %v", i, err)
			}
		}

		if d := time.Since(began); d < 20*time.Minute {
			t.Errorf("200 answers came within %s", d)
		}
		if err := s.TwoFactor(t.Context(), store, "ana", EnteredCodes{Code: code(0)}, WebAttempt{From: netip.MustParseAddr("203.0.113.1")}, now); condition(err) != NotAuthorized {
			t.Errorf("one right code after 200 wrong ones: %v", err)
		}

		began = time.Now()
		if err := s.TwoFactor(t.Context(), store, "ana", EnteredCodes{Code: code(0), Next: code(30 * time.Second)}, WebAttempt{From: office}, now); err != nil {
			t.Errorf("ana, with two in a row: %v", err)
		}
		if d := time.Since(began); d != 0 {
			t.Errorf("she waits for %s", d)
		}
	})
}

// TestStoredSecretOpens: desks keep secrets as a nonce followed by AES-GCM, bound to the account.
func TestStoredSecretOpens(t *testing.T) {
	key := []byte("0123456789abcdef")
	s, errService := New(Config{Secret: key}, nil)
	block, errBlock := aes.NewCipher(macOf(key, "second factors", ""))
	box, errBox := cipher.NewGCM(block)
	if err := errors.Join(errService, errBlock, errBox); err != nil {
		t.Fatal(err)
	}

	nonce := []byte("twelve bytes")
	stored := base64.RawURLEncoding.EncodeToString(box.Seal(nonce, nonce, []byte("SECRET"), []byte("ana")))
	if got, err := s.openSecret("ana", stored); got != "SECRET" || err != nil {
		t.Errorf("got %q, %v; want SECRET", got, err)
	}

	for _, other := range [][2]string{{"ben", stored}, {"ana", stored[:8]}, {"ana", ""}} {
		if _, err := s.openSecret(other[0], other[1]); err == nil {
			t.Errorf("%q opens", other)
		}
	}
}
