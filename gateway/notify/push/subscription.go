// SPDX-License-Identifier: Apache-2.0

package push

import (
	"context"
	"crypto/ecdh"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"net/netip"
	"net/url"
	"strings"

	webpush "github.com/SherClockHolmes/webpush-go"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
)

// BrowserSubscription is a browser's PushSubscription, as defined by the Push API.
type BrowserSubscription struct {
	Endpoint string // push service URL
	P256dh   string // P-256 public key, base64url
	Auth     string // 16-byte authentication secret, base64url
}

// ErrBrowserSubscription means that a subscription has invalid keys or a disallowed endpoint.
var ErrBrowserSubscription = errors.New("the desk can't send anything to this browser")

// maxEndpoint is the maximum length of an endpoint URL, in bytes.
const maxEndpoint = 1500

// Key returns the desk's VAPID public key, generating it on first use. It returns "" if push
// notifications are disabled.
func (s *Sender) Key(ctx context.Context) (string, error) {
	read := func(r desk.Reader) (string, error) {
		if r.Setting(desk.PushSetting) == "" {
			return "", nil
		}
		key, err := r.PushKey()
		if err != nil {
			return "", err
		}
		return key.Public, nil
	}

	if key, err := desk.Read(ctx, s.store, s.node, read); !desk.IsNotFound(err) {
		return key, err
	}

	private, public, err := webpush.GenerateVAPIDKeys()
	if err != nil {
		return "", err
	}

	sealed := s.seal(desk.SecretPushKey.AdditionalData(""), []byte(private))
	result, err := s.store.Do(ctx, desk.Request{Actor: s.node, Command: &desk.SetPushKey{Public: public, Sealed: sealed}})
	if err != nil {
		return "", err
	}
	if err := s.store.WaitApplied(ctx, result.Seq); err != nil {
		return "", err
	}

	return desk.Read(ctx, s.store, s.node, read) // another node may have stored its key first
}

// Subscribe validates and stores a Web Push subscription for an account's web session.
func (s *Sender) Subscribe(ctx context.Context, account, session string, b BrowserSubscription) error {
	public, errPublic := base64.RawURLEncoding.DecodeString(strings.TrimRight(b.P256dh, "="))
	secret, errSecret := base64.RawURLEncoding.DecodeString(strings.TrimRight(b.Auth, "="))
	_, errKey := ecdh.P256().NewPublicKey(public)
	validKeys := errPublic == nil && errSecret == nil && errKey == nil && len(secret) == 16
	if !validKeys || len(b.Endpoint) > maxEndpoint || !allowedEndpoint(b.Endpoint, s.cfg.Near) {
		return ErrBrowserSubscription
	}

	data, err := json.Marshal(webpush.Subscription{
		Endpoint: b.Endpoint,
		Keys:     webpush.Keys{Auth: b.Auth, P256dh: b.P256dh},
	})
	if err != nil {
		return err
	}

	id := subscriptionID(b.Endpoint)
	return s.do(ctx, &desk.SetWebPushSubscription{ID: id, Account: account, Session: session, Sealed: s.seal(id, data)})
}

// allowedEndpoint checks a client-supplied endpoint URL to prevent SSRF: it must use HTTPS, and an
// IP literal must be public. Package egress checks host names when it resolves them.
func allowedEndpoint(endpoint string, allowLocal bool) bool {
	u, err := url.Parse(endpoint)
	if err != nil || u.Hostname() == "" || u.User != nil || u.Fragment != "" {
		return false
	}
	if allowLocal {
		return u.Scheme == "https" || u.Scheme == "http"
	}

	ip, err := netip.ParseAddr(u.Hostname())
	return u.Scheme == "https" && (err != nil || egress.IsPublic(ip))
}

// Unsubscribe deletes the subscription with the given endpoint.
func (s *Sender) Unsubscribe(ctx context.Context, endpoint string) error {
	return s.do(ctx, &desk.RemoveWebPushSubscription{ID: subscriptionID(endpoint)})
}

func subscriptionID(endpoint string) string {
	sum := sha256.Sum256([]byte(endpoint))
	return hex.EncodeToString(sum[:])
}

// seal encrypts data, with purpose as the AEAD's additional data.
func (s *Sender) seal(purpose string, data []byte) []byte {
	return s.cfg.Box.Seal(nil, nil, data, []byte(purpose))
}

// open decrypts data that was sealed with the same purpose.
func (s *Sender) open(purpose string, sealed []byte) ([]byte, error) {
	data, err := s.cfg.Box.Open(nil, nil, sealed, []byte(purpose))
	if err != nil {
		return nil, errors.New("it was encrypted with another desk's key")
	}
	return data, nil
}
