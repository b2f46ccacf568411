// SPDX-License-Identifier: Apache-2.0

package auth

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

// The staff pages use TOTP (RFC 6238) as the second factor. The shared secret is stored encrypted,
// and recovery codes as keyed hashes.
const (
	codePeriod    = 30 // seconds
	codeSkew      = 1  // periods that a phone's clock may be off
	recoveryCodes = 10
	passTTL       = 10 * time.Minute
	qrSize        = 220 // pixels
)

// totpEncoding is the encoding in which apps show secrets.
var totpEncoding = base32.StdEncoding.WithPadding(base32.NoPadding)

// Enrolment is a new TOTP secret in the forms that the setup page needs.
type Enrolment struct {
	Secret string // base32, in groups of four, for typing
	QR     string // data URL of a QR code
	Sealed string // encrypted, to be submitted with the first code
}

// Enrol generates a TOTP secret for an account. To redisplay a form with the same secret, pass its
// Enrolment.Sealed.
func (s *Service) Enrol(account, library, sealed string) (Enrolment, error) {
	options := totp.GenerateOpts{Issuer: library, AccountName: account, Period: codePeriod}
	if sealed != "" {
		secret, err := s.openSecret(account, sealed)
		if err != nil {
			return Enrolment{}, err
		}
		options.Secret, err = totpEncoding.DecodeString(secret)
		if err != nil {
			return Enrolment{}, err
		}
	}

	key, err := totp.Generate(options)
	if err != nil {
		return Enrolment{}, fmt.Errorf("generate TOTP secret: %w", err)
	}

	var b bytes.Buffer
	picture, err := key.Image(qrSize, qrSize)
	if err == nil {
		err = png.Encode(&b, picture)
	}
	if err != nil {
		return Enrolment{}, fmt.Errorf("render QR code: %w", err)
	}

	return Enrolment{
		Secret: groupByFour(key.Secret(), ' '),
		QR:     "data:image/png;base64," + base64.StdEncoding.EncodeToString(b.Bytes()),
		Sealed: s.sealSecret(account, key.Secret()),
	}, nil
}

// codeStep returns the time step that a code matches within codeSkew of now, or 0. It ignores
// spaces in the code.
func (s *Service) codeStep(account string, sealed []byte, code string, now time.Time) (uint64, error) {
	if s.cfg.CodeClock != nil {
		now = s.cfg.CodeClock()
	}

	at := uint64(now.Unix()) / codePeriod
	for step := at - codeSkew; step <= at+codeSkew; step++ {
		if ok, err := s.codeMatches(account, sealed, code, step); ok || err != nil {
			return step, err
		}
	}
	return 0, nil
}

// codeMatches reports whether code is valid for a time step.
func (s *Service) codeMatches(account string, sealed []byte, code string, step uint64) (bool, error) {
	secret, err := s.openSecret(account, string(sealed))
	if err != nil {
		return false, err
	}
	want, err := hotp.GenerateCode(secret, step)
	return subtle.ConstantTimeCompare([]byte(strings.Join(strings.Fields(code), "")), []byte(want)) == 1, err
}

// VerifyEnrolmentCode verifies the code that completes enrolment. It returns the command to commit and the
// recovery codes, which are shown only once. ok is false if the code is wrong.
func (s *Service) VerifyEnrolmentCode(
	account, sealed, code string, now time.Time,
) (cmd *desk.SetSecondFactor, recovery []string, ok bool, err error) {
	step, err := s.codeStep(account, []byte(sealed), code, now)
	if err != nil || step == 0 {
		return nil, nil, false, err
	}

	cmd = &desk.SetSecondFactor{Account: account, Secret: []byte(sealed), Step: step}
	for range recoveryCodes {
		c := NewPassword()[:9] // 40 random bits, enough against online guessing
		recovery = append(recovery, c)
		cmd.Recovery = append(cmd.Recovery, s.recoveryHash(account, c))
	}
	return cmd, recovery, true, nil
}

func (s *Service) recoveryHash(account, code string) string {
	code = strings.ToLower(strings.Join(strings.Fields(code), ""))
	return hex.EncodeToString(s.deriveBytes("recovery code "+account, code))
}

// SecondFactors stores the second factors of accounts.
type SecondFactors interface {
	// SecondFactor returns an account's second factor, or nil, and the number of codes required.
	// known means that the browser has passed two-factor authentication before.
	SecondFactor(ctx context.Context, account string, known bool) (*desk.SecondFactor, desk.RequiredCodes, error)
	// Use marks a code as used, or counts a wrong one.
	Use(ctx context.Context, x *desk.UseSecondFactor) (desk.Result, error)
}

// EnteredCodes holds the TOTP or recovery codes that a user entered. If two are required, Next is the
// following TOTP code or a second recovery code.
type EnteredCodes struct{ Code, Next string }

// RequiredCodes returns an account's second factor and the number of codes required in this browser.
func (s *Service) RequiredCodes(
	ctx context.Context, store SecondFactors, account, browser string,
) (f *desk.SecondFactor, wanted desk.RequiredCodes, err error) {
	return store.SecondFactor(ctx, account, s.codeBrowser(browser, account) != "")
}

// TwoFactor verifies two-factor codes after a correct password. Failures are counted per account
// across all nodes, networks and browsers, and their responses are delayed. Correct codes are never
// throttled.
func (s *Service) TwoFactor(
	ctx context.Context, store SecondFactors, account string, codes EnteredCodes, t WebAttempt, now time.Time,
) error {
	known := s.codeBrowser(t.Browser, account)
	from := source{"code " + account, cmp.Or(known, limit.Network(t.From).String())}
	f, wanted, err := store.SecondFactor(ctx, account, known != "")
	if err != nil || f == nil {
		return &Failure{Condition: TemporaryFailure, Err: errors.Join(err, errors.New("no second factor"))}
	}

	valid, err := s.useCodes(ctx, store, f, wanted, codes, known != "", now)
	if err != nil {
		return &Failure{Condition: TemporaryFailure, Err: err}
	}
	if valid {
		return nil
	}

	s.logFailure(account, true, limit.Network(t.From))
	if err := s.deviceThrottle.delayFailure(ctx, from); err != nil {
		return tryLater(err)
	}
	return fail(NotAuthorized)
}

// useCodes verifies the codes and marks them as used. If two are required and one is wrong, it
// commits nothing, since there is nothing left to count.
func (s *Service) useCodes(
	ctx context.Context, store SecondFactors, f *desk.SecondFactor,
	wanted desk.RequiredCodes, codes EnteredCodes, known bool, now time.Time,
) (valid bool, err error) {
	cmd := &desk.UseSecondFactor{Account: f.Account, Count: true, Known: known}
	last := cmp.Or(codes.Next, codes.Code)
	cmd.Step, err = s.codeStep(f.Account, f.Secret, last, now)
	if err != nil {
		return false, err
	}

	switch {
	case wanted == desk.TwoCodes && cmd.Step != 0:
		cmd.InARow, err = s.codeMatches(f.Account, f.Secret, codes.Code, cmd.Step-1)
		if err != nil || !cmd.InARow {
			return false, err
		}
	case wanted == desk.TwoCodes:
		cmd.Recovery = s.recoveryHash(f.Account, codes.Code)
		cmd.Second = s.recoveryHash(f.Account, codes.Next)
		if !slices.Contains(f.Recovery, cmd.Recovery) || !slices.Contains(f.Recovery, cmd.Second) {
			return false, nil
		}
	case cmd.Step == 0:
		cmd.Recovery = s.recoveryHash(f.Account, last)
	}

	result, err := store.Use(ctx, cmd)
	if result.Value == desk.LastWrongCode {
		s.codeGuesses.add(f.Account, guessAlertThreshold)
	}

	return result.Value == "", err
}

// NewTwoFactorToken returns a short-lived token that proves the password was verified, for the two-factor
// step.
func (s *Service) NewTwoFactorToken(account string, now time.Time) string {
	until := strconv.FormatInt(now.Add(passTTL).Unix(), 10)
	return account + " " + until + " " + hex.EncodeToString(macOf(s.cfg.Passes, "password given until "+until, account))
}

// CheckTwoFactorToken returns the account of a token from NewTwoFactorToken, or "" if it is invalid or has expired.
func (s *Service) CheckTwoFactorToken(pass string, now time.Time) string {
	parts := strings.Split(pass, " ")
	if len(parts) != 3 {
		return ""
	}

	until, err := strconv.ParseInt(parts[1], 10, 64)
	mac, errMAC := hex.DecodeString(parts[2])
	if err != nil || errMAC != nil || now.Unix() >= until {
		return ""
	}
	if !hmac.Equal(mac, macOf(s.cfg.Passes, "password given until "+parts[1], parts[0])) {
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
