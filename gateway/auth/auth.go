// SPDX-License-Identifier: Apache-2.0

// Package auth authenticates staff: by device password over XMPP, and by web password on the
// staff pages. A device password is random, belongs to one device and can be revoked individually;
// only its SCRAM keys are stored. A Service verifies PLAIN and SCRAM logins against those keys and
// throttles failed attempts.
//
// ReauthFor decides when a sensitive change requires re-authentication. For the revocations and
// notifications that follow such a change, see cluster/desk/auth_change.go.
package auth

import (
	"context"
	"crypto/cipher"
	"errors"
	"log/slog"
	"net/netip"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/secure/precis"

	"refdesk/cluster/desk"
	"refdesk/gateway/limit"
)

// Store looks up the device passwords of accounts.
type Store interface {
	// Devices returns an account's unrevoked devices, and whether the account exists and may sign
	// in. account is a normalised localpart. Errors are treated as temporary.
	Devices(ctx context.Context, account string) (devices []*desk.Device, ok bool, err error)
}

// Config configures a Service.
type Config struct {
	Domain string // normalised domain of staff JIDs
	// Secret derives decoy salts for unknown accounts. It must be at least 16 bytes, the same on
	// all nodes, and never change; otherwise differing salts would allow user enumeration.
	Secret []byte
	// Passes is the key that signs NewTwoFactorToken tokens. It must be the same on all nodes, and defaults
	// to Secret.
	Passes []byte
	// SecretBox encrypts stored TOTP secrets, and FormBox encrypts state in forms and cookies. Both
	// must generate their own nonces. The default is NewCipher(Secret).
	SecretBox, FormBox cipher.AEAD
	// CodeClock is the clock for TOTP codes, which follow real time even if the desk does not. If it
	// is nil, the time of the sign-in is used.
	CodeClock func() time.Time
	// PlainOnly disables SCRAM and lets XMPP clients use Directory passwords.
	PlainOnly bool
	Directory Directory    // optional
	Log       *slog.Logger // nil: discard
	// Refused, if set, is called with the username of every failed sign-in, even if no such account
	// exists. It must not block.
	Refused func(name string)
}

// Login identifies an authenticated account and device.
type Login struct {
	Account string    // normalised local part
	Device  string    // name of the device
	Made    desk.Time // the device's creation time, since names can be reused
}

// Exchange is one SASL exchange on one stream.
type Exchange interface {
	// Next takes the client's next message (nil for a missing initial response) and returns the
	// server's. If done is set, the client is authenticated and data, which may be nil, accompanies
	// the success. Errors are *Failure.
	Next(ctx context.Context, response []byte) (data []byte, done bool, err error)
	// Login returns who has signed in. It is valid only once Next has returned done.
	Login() Login
}

// Service verifies logins. It is safe for concurrent use.
type Service struct {
	cfg            Config
	store          Store
	deviceThrottle *throttle // for device passwords and two-factor codes
	webThrottle    *throttle // of web passwords
	networkLimit   *limit.Buckets
	guesses        *guessCounter // of web passwords
	cache          *plainCache
	hashing        hashLimiter
	log            *slog.Logger

	codeGuesses *guessCounter
}

// Maximum delays between failed attempts. Device passwords are too random to guess, so their delay
// only limits the load from a client that retries a revoked one.
const (
	maxDeviceDelay = 8 * time.Second
	maxWebDelay    = 5 * time.Minute
)

// New creates a Service. It starts no goroutine.
func New(cfg Config, store Store) (*Service, error) {
	if len(cfg.Secret) < 16 {
		return nil, errors.New("account: the secret for decoy salts has fewer than 16 bytes")
	}
	if cfg.Passes == nil {
		cfg.Passes = cfg.Secret
	}
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	if cfg.SecretBox == nil {
		cfg.SecretBox = NewCipher(cfg.Secret)
	}
	if cfg.FormBox == nil {
		cfg.FormBox = NewCipher(cfg.Secret)
	}

	return &Service{
		cfg:            cfg,
		store:          store,
		log:            cfg.Log,
		cache:          newPlainCache(),
		guesses:        newGuessCounter(),
		codeGuesses:    newGuessCounter(),
		deviceThrottle: newThrottle(maxDeviceDelay),
		webThrottle:    newThrottle(maxWebDelay),
		networkLimit:   limit.NewBuckets(attemptInterval, attemptBurst),
	}, nil
}

// The names of the SASL mechanisms.
const (
	Plain       = "PLAIN"
	ScramSHA1   = "SCRAM-SHA-1"
	ScramSHA256 = "SCRAM-SHA-256"
)

// Mechanisms lists the SASL mechanisms in order of preference (RFC 6120 §6.3.3). All require TLS,
// unless the configuration explicitly allows plaintext.
func (s *Service) Mechanisms() []string {
	if s.cfg.PlainOnly {
		return []string{Plain}
	}
	return []string{ScramSHA256, ScramSHA1, Plain}
}

// Begin starts an exchange with a client at the given address.
func (s *Service) Begin(mechanism string, remote netip.Addr) (Exchange, error) {
	switch {
	case !slices.Contains(s.Mechanisms(), mechanism):
		return nil, fail(InvalidMechanism)
	case mechanism == Plain:
		return &plainExchange{s: s, network: limit.Network(remote)}, nil
	}
	return newSCRAMExchange(s, mechanism, limit.Network(remote)), nil
}

// Normalise converts a username to an account name, using the PRECIS profile UsernameCaseMapped
// (RFC 8265 §3.3). It also accepts a bare JID in the desk's domain, which some clients send.
func (s *Service) Normalise(username string) (account string, ok bool) {
	if local, domain, isJID := strings.Cut(username, "@"); isJID {
		if !strings.EqualFold(strings.TrimSuffix(domain, "."), s.cfg.Domain) {
			return "", false
		}
		username = local
	}

	if len(username) > 1023 || strings.ContainsAny(username, "\"&'/:<>@") {
		return "", false
	}

	account, err := precis.UsernameCaseMapped.String(username)
	return account, err == nil && account != ""
}

// ownAuthzid reports whether authzid is empty or the account's own bare JID (RFC 6120 §6.3.8).
func (s *Service) ownAuthzid(authzid, account string) bool {
	if authzid == "" {
		return true
	}
	a, ok := s.Normalise(authzid)
	return ok && a == account && strings.Contains(authzid, "@")
}

// devicesOf returns an account's devices. If there are none or the account doesn't exist, known is
// false and it returns a decoy, to prevent user enumeration. The decoy has a stable salt and
// matches no password.
func (s *Service) devicesOf(ctx context.Context, account string) (devices []*desk.Device, known bool, err error) {
	devices, exists, err := s.store.Devices(ctx, account)
	switch {
	case err != nil:
		return nil, false, tryLater(err)
	case exists && len(devices) > 0:
		return devices, true, nil
	}

	d := &desk.Device{Account: account, Iterations: Iterations, Salt: s.deriveBytes("salt", account)[:saltSize]}
	d.Stored256 = s.deriveBytes("stored", account)
	d.Server256 = s.deriveBytes("server", account)
	d.Stored1 = d.Stored256[:20]
	d.Server1 = d.Server256[:20]
	return []*desk.Device{d}, false, nil
}

// deviceFailed logs a wrong device password and waits out an increasing delay before returning err.
func (s *Service) deviceFailed(ctx context.Context, account string, known bool, network netip.Prefix, err error) error {
	f, ok := errors.AsType[*Failure](err)
	if !ok || f.Condition != NotAuthorized {
		return err
	}

	s.logFailure(account, known, network)
	if err := s.deviceThrottle.delayFailure(ctx, source{account, network.String()}); err != nil {
		return &Failure{Condition: TemporaryFailure, Err: err}
	}
	return f
}

// logFailure logs a failed sign-in. Unknown usernames are omitted, because they may be passwords
// typed into the wrong field.
func (s *Service) logFailure(account string, known bool, network netip.Prefix) {
	s.CountRefusal(account)
	if !known {
		account = "(nobody)"
	}
	s.log.Info("sign-in failed", "staff", account, "network", network.String())
}

// CountRefusal reports a failed sign-in to Config.Refused, for the audit log.
func (s *Service) CountRefusal(name string) {
	if s.cfg.Refused != nil {
		s.cfg.Refused(name)
	}
}

// deriveBytes returns deterministic pseudorandom bytes for a purpose and an account.
func (s *Service) deriveBytes(purpose, account string) []byte {
	return macOf(s.cfg.Secret, purpose, account)
}

// macOf returns the MAC of a purpose and an account.
func macOf(key []byte, purpose, account string) []byte {
	return hmacSHA256(key, purpose+"\x00"+account)
}
