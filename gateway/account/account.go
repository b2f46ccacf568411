// SPDX-License-Identifier: Apache-2.0

// Package account signs staff in: with device passwords over XMPP, with web passwords on the staff pages. A device password is
// random, belongs to one device, and can be revoked by itself; the desk keeps only its SCRAM keys. A Service checks PLAIN and
// SCRAM logins against these keys, and slows down whoever guesses.
//
// ProofFor says what people have to show before they change who gets in. What ends with such a change, and who is told of it, follows
// from the change itself: see cluster/desk/staff_change.go.
package account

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
	// Devices returns those devices of an account that are not revoked, and whether the account exists and may sign in.
	// The account is a normalised local part. An error means that nothing can be said now.
	Devices(ctx context.Context, account string) (devices []*desk.Device, ok bool, err error)
}

// Config of a Service.
type Config struct {
	Domain string // of the accounts, normalised
	// Secret derives the salts of accounts that don't exist. It must be the same on all nodes and never change, or the
	// difference tells who exists. At least 16 bytes.
	Secret []byte
	// Passes signs the tokens of NewPass; it must be the same on all nodes. nil: it is derived from Secret.
	Passes []byte
	// SecretBox encrypts stored second factors, and FormBox what forms and cookies carry. Both must
	// generate their own nonces. The default is NewCipher(Secret).
	SecretBox, FormBox cipher.AEAD
	// PlainOnly turns SCRAM off, and lets the passwords of the Directory sign XMPP clients in.
	PlainOnly bool
	Directory Directory    // nil: there is none
	Log       *slog.Logger // nil: discard
	// Refused is told the name of every refused sign-in, be it an account's or not. It must not wait. nil: nobody is told.
	Refused func(name string)
}

// Login says who has signed in, and with which device.
type Login struct {
	Account string    // normalised local part
	Device  string    // name of the device
	Made    desk.Time // when it got its password: another device may have the name later
}

// Exchange is one SASL exchange on one stream.
type Exchange interface {
	// Next takes the client's next message (nil if its first step had none) and returns the server's. done means that the
	// client is authenticated; data then goes along with the success and may be nil. Errors are *Failure.
	Next(ctx context.Context, response []byte) (data []byte, done bool, err error)
	// Login returns who has signed in. It is valid only once Next has returned done.
	Login() Login
}

// Service checks logins. Its methods may be called at any time by any number of goroutines.
type Service struct {
	cfg     Config
	store   Store
	devices *throttle // of device passwords, and of codes
	web     *throttle // of web passwords
	tries   *limit.Buckets
	guesses *guesses // of web passwords
	cache   *plainCache
	hashing hashing
	log     *slog.Logger

	codeGuesses *guesses
}

// The longest delay between two attempts after failures. Device passwords can't be guessed; there the delay only keeps a
// program that holds an old password from costing anything.
const (
	maxDeviceDelay = 8 * time.Second
	maxWebDelay    = 5 * time.Minute
)

// New creates a Service. It starts no goroutine.
func New(cfg Config, store Store) (*Service, error) {
	if len(cfg.Secret) < 16 {
		return nil, errors.New("account: the secret for invented salts has fewer than 16 bytes")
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
		cfg: cfg, store: store, log: cfg.Log, cache: newPlainCache(), guesses: newGuesses(), codeGuesses: newGuesses(),
		devices: newThrottle(maxDeviceDelay), web: newThrottle(maxWebDelay), tries: limit.NewBuckets(tryEvery, tryBurst),
	}, nil
}

// The names of the SASL mechanisms.
const (
	Plain       = "PLAIN"
	ScramSHA1   = "SCRAM-SHA-1"
	ScramSHA256 = "SCRAM-SHA-256"
)

// Mechanisms lists the SASL mechanisms to offer, the best first (RFC 6120 §6.3.3). All of them need a stream that is encrypted,
// or one whose plainness the configuration allows in words.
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
		return &plain{s: s, network: limit.Network(remote)}, nil
	}
	return newSCRAMExchange(s, mechanism, limit.Network(remote)), nil
}

// Normalise turns the user name that a client sent into an account: its local part by the PRECIS profile UsernameCaseMapped
// (RFC 8265 §3.3). Some clients give the whole address; its domain must be the desk's then.
func (s *Service) Normalise(username string) (account string, ok bool) {
	if local, domain, whole := strings.Cut(username, "@"); whole {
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

// ownAuthzid reports whether an authorization identity is that of the account itself: empty, or the bare address (RFC 6120
// §6.3.8).
func (s *Service) ownAuthzid(authzid, account string) bool {
	if authzid == "" {
		return true
	}
	a, ok := s.Normalise(authzid)
	return ok && a == account && strings.Contains(authzid, "@")
}

// devicesOf returns the devices of an account. If it has none or doesn't exist, known is false and there is a decoy: its salt is the same at
// any time and on every node, and no password fits its keys. So nobody can tell who exists.
func (s *Service) devicesOf(ctx context.Context, account string) (devices []*desk.Device, known bool, err error) {
	devices, exists, err := s.store.Devices(ctx, account)
	switch {
	case err != nil:
		return nil, false, tryLater(err)
	case exists && len(devices) > 0:
		return devices, true, nil
	}
	d := &desk.Device{Account: account, Iterations: Iterations, Salt: s.decoyBytes("salt", account)[:saltSize]}
	d.Stored256 = s.decoyBytes("stored", account)
	d.Server256 = s.decoyBytes("server", account)
	d.Stored1, d.Server1 = d.Stored256[:20], d.Server256[:20]
	return []*desk.Device{d}, false, nil
}

// deviceFailed delays the answer to a wrong device password, longer with each one, and returns err.
func (s *Service) deviceFailed(ctx context.Context, account string, known bool, network netip.Prefix, err error) error {
	f, ok := errors.AsType[*Failure](err)
	if !ok || f.Condition != NotAuthorized {
		return err
	}
	s.logFailure(account, known, network)
	if err := s.devices.delayFailure(ctx, source{account, network.String()}); err != nil {
		return &Failure{Condition: TemporaryFailure, Err: err}
	}
	return f
}

// logFailure logs a refused sign-in. What isn't the name of an account may be a password that was typed into the wrong field.
func (s *Service) logFailure(account string, known bool, network netip.Prefix) {
	s.CountRefusal(account)
	if !known {
		account = "(nobody)"
	}
	s.log.Info("sign-in failed", "staff", account, "network", network.String())
}

// CountRefusal has a refused sign-in counted for the audit log.
func (s *Service) CountRefusal(name string) {
	if s.cfg.Refused != nil {
		s.cfg.Refused(name)
	}
}

// decoyBytes derives bytes that look random but are always the same for an account.
func (s *Service) decoyBytes(what, account string) []byte { return macOf(s.cfg.Secret, what, account) }

// macOf returns the MAC of a purpose and an account.
func macOf(key []byte, what, account string) []byte {
	return hmacSHA256(key, what+"\x00"+account)
}
