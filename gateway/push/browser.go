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
	"refdesk/cluster/egress"
)

// Browser is how a browser is reached while it is closed, as it says itself (PushSubscription of the Push API).
type Browser struct {
	Endpoint string // the address at its push service
	P256dh   string // its public key, base64url
	Auth     string // a secret of 16 bytes, base64url
}

// ErrBrowser is returned for a browser that can't be reached as it says.
var ErrBrowser = errors.New("the desk can't send anything to this browser")

// maxEndpoint limits the address of a browser, in bytes.
const maxEndpoint = 1500

// Key returns the public key for which browsers allow messages of the desk, or "" unless the administrators want closed browsers to ring. The
// first call makes the key.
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
	reply, err := s.store.Do(ctx, desk.Request{Actor: s.node, Command: &desk.SetPushKey{Public: public, Sealed: sealed}})
	if err != nil {
		return "", err
	}
	if err := s.store.WaitApplied(ctx, reply.Seq); err != nil {
		return "", err
	}
	return desk.Read(ctx, s.store, s.node, read) // another node may have been first
}

// Allow has chats ring for an account in a browser while it is closed. The session is that in which the person is signed in there.
func (s *Sender) Allow(ctx context.Context, account, session string, b Browser) error {
	public, errPublic := base64.RawURLEncoding.DecodeString(strings.TrimRight(b.P256dh, "="))
	secret, errSecret := base64.RawURLEncoding.DecodeString(strings.TrimRight(b.Auth, "="))
	_, errKey := ecdh.P256().NewPublicKey(public)
	if errPublic != nil || errSecret != nil || errKey != nil || len(secret) != 16 || len(b.Endpoint) > maxEndpoint || !mayCall(b.Endpoint, s.cfg.Near) {
		return ErrBrowser
	}
	data, err := json.Marshal(webpush.Subscription{Endpoint: b.Endpoint, Keys: webpush.Keys{Auth: b.Auth, P256dh: b.P256dh}})
	if err != nil {
		return err
	}
	id := idOf(b.Endpoint)
	return s.do(ctx, &desk.SetPushBrowser{ID: id, Account: account, Session: session, Sealed: s.seal(id, data)})
}

// mayCall reports whether an address may be that of a push service, before its name is looked up. Browsers say where the desk should
// send to: only https leads out, and package egress refuses addresses that aren't public.
func mayCall(endpoint string, near bool) bool {
	u, err := url.Parse(endpoint)
	if err != nil || u.Hostname() == "" || u.User != nil || u.Fragment != "" {
		return false
	}
	if near {
		return u.Scheme == "https" || u.Scheme == "http"
	}
	ip, err := netip.ParseAddr(u.Hostname())
	return u.Scheme == "https" && (err != nil || egress.IsPublic(ip))
}

// Forget ends the ringing in a browser.
func (s *Sender) Forget(ctx context.Context, endpoint string) error {
	return s.do(ctx, &desk.RemovePushBrowser{ID: idOf(endpoint)})
}

func idOf(endpoint string) string {
	sum := sha256.Sum256([]byte(endpoint))
	return hex.EncodeToString(sum[:])
}

// seal encrypts something for one purpose.
func (s *Sender) seal(purpose string, data []byte) []byte {
	return s.cfg.Box.Seal(nil, nil, data, []byte(purpose))
}

// open decrypts what was sealed for the same purpose.
func (s *Sender) open(purpose string, sealed []byte) ([]byte, error) {
	data, err := s.cfg.Box.Open(nil, nil, sealed, []byte(purpose))
	if err != nil {
		return nil, errors.New("it was sealed with another desk's key")
	}
	return data, nil
}
