// SPDX-License-Identifier: Apache-2.0

package account

import (
	"bytes"
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/subtle"
	"encoding/base32"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"image/png"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/pquerna/otp/hotp"
	"github.com/pquerna/otp/totp"

	"refdesk/cluster/desk"
	"refdesk/gateway/limit"
)

// Time-based codes (RFC 6238) are the second factor of the staff pages. The desk keeps the shared secret encrypted, and of
// recovery codes only a keyed hash.
const (
	codePeriod    = 30 // seconds
	codeSkew      = 1  // periods that a phone's clock may be off
	recoveryCodes = 10
	passLife      = 10 * time.Minute
	qrSize        = 220 // pixels
)

// totpEncoding is the encoding in which apps show secrets.
var totpEncoding = base32.StdEncoding.WithPadding(base32.NoPadding)

// Enrolment is a new secret as the page shows it for an authenticator app.
type Enrolment struct {
	Secret string // base32, in groups of four, for typing
	QR     string // the same as a QR code, a data URL
	Sealed string // the same encrypted, for the form that sends the first code
}

// Enrol creates a secret for an account. For a form that is shown again, sealed is the secret that it had; otherwise it is "".
func (s *Service) Enrol(account, library, sealed string) (Enrolment, error) {
	options := totp.GenerateOpts{Issuer: library, AccountName: account, Period: codePeriod}
	if sealed != "" {
		secret, err := s.openSecret(account, sealed)
		if err != nil {
			return Enrolment{}, err
		}
		if options.Secret, err = totpEncoding.DecodeString(secret); err != nil {
			return Enrolment{}, err
		}
	}
	key, err := totp.Generate(options)
	if err != nil {
		return Enrolment{}, fmt.Errorf("make a secret for codes: %w", err)
	}
	var b bytes.Buffer
	picture, err := key.Image(qrSize, qrSize)
	if err == nil {
		err = png.Encode(&b, picture)
	}
	if err != nil {
		return Enrolment{}, fmt.Errorf("draw the code to scan: %w", err)
	}
	return Enrolment{
		Secret: inFours(key.Secret(), ' '),
		QR:     "data:image/png;base64," + base64.StdEncoding.EncodeToString(b.Bytes()),
		Sealed: s.sealSecret(account, key.Secret()),
	}, nil
}

// codeStep returns the period that a code belongs to, or 0 if it fits none around now. Spaces in the code are ignored.
func (s *Service) codeStep(account string, sealed []byte, code string, now time.Time) (uint64, error) {
	at := uint64(now.Unix()) / codePeriod
	for step := at - codeSkew; step <= at+codeSkew; step++ {
		if fits, err := s.codeFits(account, sealed, code, step); fits || err != nil {
			return step, err
		}
	}
	return 0, nil
}

// codeFits reports whether a code is that of a period.
func (s *Service) codeFits(account string, sealed []byte, code string, step uint64) (bool, error) {
	secret, err := s.openSecret(account, string(sealed))
	if err != nil {
		return false, err
	}
	want, err := hotp.GenerateCode(secret, step)
	return subtle.ConstantTimeCompare([]byte(strings.Join(strings.Fields(code), "")), []byte(want)) == 1, err
}

// FirstCode checks the code that proves that the owner's app has the secret, and returns what the desk stores. ok is false for
// a wrong code. The recovery codes are shown once.
func (s *Service) FirstCode(account, sealed, code string, now time.Time) (x *desk.SetSecondFactor, recovery []string, ok bool, err error) {
	step, err := s.codeStep(account, []byte(sealed), code, now)
	if err != nil || step == 0 {
		return nil, nil, false, err
	}
	x = &desk.SetSecondFactor{Account: account, Secret: []byte(sealed), Step: step}
	for range recoveryCodes {
		c := NewPassword()[:9] // two groups: 40 random bits, tried one at a time
		recovery = append(recovery, c)
		x.Recovery = append(x.Recovery, s.recoveryHash(account, c))
	}
	return x, recovery, true, nil
}

func (s *Service) recoveryHash(account, code string) string {
	return hex.EncodeToString(s.decoyBytes("recovery code "+account, strings.ToLower(strings.Join(strings.Fields(code), ""))))
}

// SecondFactors stores the second factors of accounts.
type SecondFactors interface {
	// SecondFactor returns an account's second factor, or nil, and how many codes open the account in a browser. known says
	// that a right code was typed in that browser before.
	SecondFactor(ctx context.Context, account string, known bool) (*desk.SecondFactor, desk.RequiredCodes, error)
	// Use marks a code as used, or counts a wrong one.
	Use(ctx context.Context, x *desk.UseSecondFactor) (desk.Reply, error)
}

// Codes are what somebody types after the password: a code of the app or a recovery code. Where two are wanted, Next is the one
// that the app shows after Code, or another recovery code.
type Codes struct{ Code, Next string }

// CodesWanted returns how many codes open an account in a browser.
func (s *Service) CodesWanted(ctx context.Context, store SecondFactors, account, browser string) (f *desk.SecondFactor, wanted desk.RequiredCodes, err error) {
	return store.SecondFactor(ctx, account, s.codeBrowser(browser, account) != "")
}

// SecondStep checks the codes that follow a right password. Wrong ones count by the account, whichever node, network or browser
// they come from, and their answers are held back. What is right opens the account at any time, and never waits for others.
func (s *Service) SecondStep(ctx context.Context, store SecondFactors, account string, typed Codes, t WebAttempt, now time.Time) error {
	known := s.codeBrowser(t.Browser, account)
	from := source{"code " + account, cmp.Or(known, limit.Network(t.From).String())}
	f, wanted, err := store.SecondFactor(ctx, account, known != "")
	if err != nil || f == nil {
		return &Failure{Condition: TemporaryFailure, Err: errors.Join(err, errors.New("no second factor"))}
	}
	if wanted == desk.OneUncounted {
		return s.uncountedStep(ctx, store, f, typed, from, now)
	}
	right, err := s.useCodes(ctx, store, f, wanted, typed, known != "", now)
	if err != nil {
		return &Failure{Condition: TemporaryFailure, Err: err}
	}
	if right {
		return nil
	}
	s.logFailure(account, true, limit.Network(t.From))
	if err := s.devices.delayFailure(ctx, from); err != nil {
		return tryLater(err)
	}
	return fail(NotAuthorized)
}

// uncountedStep replaces SecondStep while some nodes can't count wrong codes yet: each source may try less and less often.
func (s *Service) uncountedStep(ctx context.Context, store SecondFactors, f *desk.SecondFactor, typed Codes, from source, now time.Time) error {
	try, err := s.web.begin(ctx, from)
	if err != nil {
		return tryLater(err)
	}
	defer try.end()
	right, err := s.useCodes(ctx, store, f, desk.OneUncounted, typed, false, now)
	switch {
	case err != nil:
		return &Failure{Condition: TemporaryFailure, Err: err}
	case !right:
		try.failed()
		return fail(NotAuthorized)
	}
	try.succeeded()
	return nil
}

// useCodes reports whether the codes open an account, and marks them as used. If one of two is wrong the desk isn't asked:
// there is nothing to count.
func (s *Service) useCodes(ctx context.Context, store SecondFactors, f *desk.SecondFactor, wanted desk.RequiredCodes, typed Codes, known bool, now time.Time) (right bool, err error) {
	x := &desk.UseSecondFactor{Account: f.Account, Count: true, Known: known}
	last := cmp.Or(typed.Next, typed.Code)
	if x.Step, err = s.codeStep(f.Account, f.Secret, last, now); err != nil {
		return false, err
	}
	switch {
	case wanted == desk.TwoCodes && x.Step != 0:
		if x.InARow, err = s.codeFits(f.Account, f.Secret, typed.Code, x.Step-1); err != nil || !x.InARow {
			return false, err
		}
	case wanted == desk.TwoCodes:
		x.Recovery, x.Second = s.recoveryHash(f.Account, typed.Code), s.recoveryHash(f.Account, typed.Next)
		if !slices.Contains(f.Recovery, x.Recovery) || !slices.Contains(f.Recovery, x.Second) {
			return false, nil
		}
	case x.Step == 0:
		x.Recovery = s.recoveryHash(f.Account, last)
	}
	reply, err := store.Use(ctx, x)
	if errors.Is(err, &desk.Error{Code: desk.Over}) { // by nodes that don't count
		s.codeGuesses.add(f.Account, 1)
		return false, nil
	}
	if reply.Value == desk.LastWrongCode {
		s.codeGuesses.add(f.Account, guessesToTell)
	}
	return reply.Value == "", err
}

// NewPass returns a token that proves, for a few minutes, that somebody has given the right password and only the code is missing.
func (s *Service) NewPass(account string, now time.Time) string {
	until := strconv.FormatInt(now.Add(passLife).Unix(), 10)
	return account + " " + until + " " + hex.EncodeToString(macOf(s.cfg.Passes, "password given until "+until, account))
}

// CheckPass returns the account of a token from NewPass, or "" if it is invalid or has expired.
func (s *Service) CheckPass(pass string, now time.Time) string {
	parts := strings.Split(pass, " ")
	if len(parts) != 3 {
		return ""
	}
	until, err := strconv.ParseInt(parts[1], 10, 64)
	mac, errMAC := hex.DecodeString(parts[2])
	if err != nil || errMAC != nil || now.Unix() >= until || !hmac.Equal(mac, macOf(s.cfg.Passes, "password given until "+parts[1], parts[0])) {
		return ""
	}
	return parts[0]
}

func (s *Service) sealSecret(account, secret string) string {
	return sealText(s.cfg.SecretBox, desk.SecretSecondFactor.AdditionalData(account), secret)
}

func (s *Service) openSecret(account, sealed string) (string, error) {
	secret, ok := openText(s.cfg.SecretBox, desk.SecretSecondFactor.AdditionalData(account), sealed)
	if !ok {
		return "", errors.New("the secret of a second factor is damaged, or desk.key is not this desk's")
	}
	return secret, nil
}
