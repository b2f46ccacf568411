// SPDX-License-Identifier: Apache-2.0

package peers

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/membership"
	"refdesk/cluster/peer"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/replica"
)

// tokenTTL is how long a join token is valid.
const tokenTTL = time.Hour

// Token is a single-use credential for joining a cluster: peer addresses, the CA's fingerprint and
// a secret.
type Token struct {
	Addresses   []string `json:"a"`
	Fingerprint string   `json:"f"` // of the CA certificate
	Secret      string   `json:"s"`
}

// tokenPrefix starts every encoded token.
const tokenPrefix = "refdesk-join-"

// String encodes the token for copying and pasting.
func (t Token) String() string {
	data, _ := json.Marshal(t) // cannot fail for strings
	return tokenPrefix + base64.RawURLEncoding.EncodeToString(data)
}

// ParseToken parses a token.
func ParseToken(s string) (Token, error) {
	var t Token
	rest, ok := strings.CutPrefix(strings.TrimSpace(s), tokenPrefix)
	data, err := base64.RawURLEncoding.DecodeString(rest)
	if err == nil {
		err = json.Unmarshal(data, &t)
	}
	complete := len(t.Addresses) > 0 && len(t.Fingerprint) == 64 && t.Secret != ""
	if !ok || len(s) > 4<<10 || err != nil || !complete {
		return Token{}, errors.New("that token is incomplete; copy the whole token from refdesk token again")
	}

	return t, nil
}

func hashSecret(secret string) string { return keyring.Hash([]byte(secret)) }

// TokenResult is the result of "join token".
type TokenResult struct {
	Token   string
	Expires time.Time
	Voters  int    // current number of voters
	Next    string // suggested ID for the new node
}

// NewToken creates a join token.
func (s *Service) NewToken(ctx context.Context) (TokenResult, error) {
	if s.Config.Cluster.Listen == "" {
		return TokenResult{}, &ctl.Error{
			Code: "no-port",
			Text: "this node has no peer port; set cluster.listen in its configuration and restart it",
		}
	}

	cert, _, err := s.CA.ReadSealed(ctx)
	if err != nil {
		return TokenResult{}, err
	}

	certHash, err := fingerprint(cert)
	if err != nil {
		return TokenResult{}, err
	}

	t := Token{Fingerprint: certHash}
	members, err := s.Store.Members.List(ctx)
	if err != nil {
		return TokenResult{}, err
	}

	r := TokenResult{Expires: time.Now().Add(tokenTTL)}
	for _, m := range members {
		if m.ID == s.Store.NodeID { // list this node first, since it is known to be up
			t.Addresses = append([]string{m.Address}, t.Addresses...)
		} else if m.Voter && m.Address != "" {
			t.Addresses = append(t.Addresses, m.Address)
		}
		if m.Voter {
			r.Voters++
		}
	}

	r.Next, err = s.unusedID(ctx, members)
	if err != nil {
		return TokenResult{}, err
	}

	t.Secret, err = newSecret(ctx, s.Store, s.Store.Now())
	if err != nil {
		return TokenResult{}, err
	}

	r.Token = t.String()
	return r, nil
}

// unusedID returns a node ID that has never been used. IDs of removed nodes cannot be reused.
func (s *Service) unusedID(ctx context.Context, members []membership.Member) (string, error) {
	used := map[string]bool{}
	for _, m := range members {
		used[m.ID] = true
	}

	removed, err := desk.Get(ctx, s.Store, s.Store.Actor(), desk.Reader.RemovedNodes)
	for _, x := range removed {
		used[x.ID] = true
	}

	for i := 1; ; i++ {
		if id := fmt.Sprint("n", i); !used[id] || err != nil {
			return id, err
		}
	}
}

// newSecret registers a secret that expires after tokenTTL in cluster time. If the first reply
// shows that the local clock is off, it registers a second secret with a corrected expiry.
func newSecret(ctx context.Context, s desk.Store, now time.Time) (secret string, err error) {
	at := desk.TimeOf(now)
	for range 2 {
		secret = rand.Text()
		var result desk.Result
		hash := hashSecret(secret)
		result, err = s.Do(ctx, desk.Request{
			Actor:   replica.Admin(),
			Key:     desk.IdempotencyKey{Kind: desk.KeyAdmin, Principal: "token", ID: hash}, // survives a leader change
			Command: &desk.CreateJoinToken{Hash: hash, Expires: at.Add(tokenTTL)},
		})
		if result.At == 0 || result.At.Sub(at).Abs() < time.Minute {
			break
		}

		at = result.At
	}

	return secret, err
}

// fingerprint returns the fingerprint of a PEM certificate.
func fingerprint(cert []byte) (string, error) {
	block, _ := pem.Decode(cert)
	if block == nil {
		return "", errors.New("the cluster CA can't be read")
	}
	return peer.Fingerprint(block.Bytes), nil
}
