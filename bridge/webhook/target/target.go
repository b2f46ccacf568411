// SPDX-License-Identifier: Apache-2.0

// Package target parses and validates the destinations of alerts and webhooks.
package target

import (
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"net/mail"
	"net/url"
	"path/filepath"
	"strings"

	"refdesk/cluster/lib/egress"
)

// Kind is the type of a target.
type Kind string

// The kinds of target.
const (
	Mail   Kind = "mail"
	Teams  Kind = "teams"  // a workflow's webhook; an Adaptive Card
	Slack  Kind = "slack"  // an incoming webhook; also Mattermost and Rocket.Chat
	Ntfy   Kind = "ntfy"   // a topic URL
	Matrix Kind = "matrix" // a room, by the client-server API
	Hook   Kind = "webhook"

	GoogleChat Kind = "googlechat" // a space's incoming webhook
)

// needsOnlyURL reports whether a URL is all that describes a target of this kind.
func (k Kind) needsOnlyURL() bool {
	return k == Teams || k == Slack || k == GoogleChat || k == Ntfy || k == Hook
}

// Target is a destination for messages. It is stored as encrypted JSON.
type Target struct {
	Department string `json:"-"` // "" = all departments
	Kind       Kind   `json:"kind"`
	Address    string `json:"address,omitempty"`    // Mail only
	URL        string `json:"url,omitempty"`        // all other kinds; the homeserver for Matrix
	Room       string `json:"room,omitempty"`       // Matrix
	TokenFile  string `json:"token_file,omitempty"` // Matrix: a file with the access token
	Token      string `json:"token,omitempty"`      // Matrix: the access token itself
	Secret     string `json:"secret,omitempty"`     // Hook: Standard Webhooks signing secret; optional
}

// maxTarget is the maximum input length in bytes.
const maxTarget = 2000

// Parse parses a target in the configuration file's syntax. An optional "#DEPARTMENT" prefix
// restricts it to one department. The forms are:
//   - mail ADDRESS
//   - teams URL, slack URL, googlechat URL, ntfy URL or webhook URL
//   - matrix URL ROOM TOKENFILE
func Parse(text string) (Target, error) {
	var t Target
	if len(text) > maxTarget {
		return t, fmt.Errorf("it is longer than %d bytes", maxTarget)
	}

	words := strings.Fields(text)
	if len(words) > 0 && strings.HasPrefix(words[0], "#") {
		t.Department = words[0][1:]
		if t.Department == "" {
			return t, errors.New("# must be followed by a department, such as #reference")
		}
		words = words[1:]
	}

	if len(words) < 2 {
		return t, errors.New(`expected a type and an address, such as "teams https://…" or "#reference mail desk@library.example"`)
	}

	t.Kind = Kind(words[0])
	switch rest := words[1:]; {
	case t.Kind == Mail && len(rest) == 1:
		a, err := mail.ParseAddress(rest[0])
		if err != nil || a.Name != "" {
			return t, fmt.Errorf("%q is not a valid email address", rest[0])
		}
		t.Address = a.Address
		return t, nil
	case t.Kind == Matrix && len(rest) == 3 && !filepath.IsAbs(rest[2]):
		return t, fmt.Errorf("the token file must be an absolute path, not %q", rest[2])
	case t.Kind == Matrix && len(rest) == 3:
		t.URL = strings.TrimSuffix(rest[0], "/")
		t.Room = rest[1]
		t.TokenFile = rest[2]
		if !isRoom(t.Room) {
			return t, fmt.Errorf("%q is not a Matrix room ID; expected !abc:matrix.example or, for newer rooms, ! followed by 43 characters", t.Room)
		}
	case t.Kind.needsOnlyURL() && len(rest) == 1:
		t.URL = rest[0]
	case t.Kind == Matrix:
		return t, errors.New("matrix needs the server URL, a room ID and an access token file")
	default:
		return t, fmt.Errorf("%q must be mail, teams, slack, googlechat, ntfy, matrix or webhook, followed by one address", words[0])
	}

	return t, checkURL(t.URL)
}

// isRoom reports whether a text is the id of a Matrix room. Since version 12 of rooms it is a hash
// in URL-safe base64, without a domain.
func isRoom(s string) bool {
	id, ok := strings.CutPrefix(s, "!")
	hash, err := base64.RawURLEncoding.DecodeString(id)
	return ok && (strings.Contains(id, ":") || (err == nil && len(hash) == sha256.Size))
}

// checkURL requires HTTPS except on loopback, because a webhook URL is a credential.
func checkURL(s string) error {
	u, err := url.Parse(s)
	if err != nil || u.Host == "" || u.User != nil {
		return errors.New("expected a URL such as https://hooks.example/abc")
	}
	if u.Scheme != "https" && !(egress.IsLoopback(u.Hostname()) && u.Scheme == "http") {
		return errors.New("the URL must start with https://, because anyone who intercepts it could use it")
	}
	return nil
}

// ValidateInput validates a target entered in a form or on the command line. room and token are for Matrix
// only.
func ValidateInput(kind Kind, address, room, token string) (Target, error) {
	t := Target{Kind: kind, URL: strings.TrimSpace(address)}
	switch {
	case len(address) > maxTarget:
		return t, fmt.Errorf("the URL is longer than %d bytes", maxTarget)
	case kind == Matrix:
		t.URL = strings.TrimSuffix(t.URL, "/")
		t.Room = strings.TrimSpace(room)
		t.Token = strings.TrimSpace(token)
		if !isRoom(t.Room) {
			return t, ErrRoom
		}
		if t.Token == "" || len(t.Token) > maxTarget {
			return t, ErrToken
		}
	case !kind.needsOnlyURL():
		return t, fmt.Errorf("%q is not one of webhook, teams, slack, googlechat, ntfy and matrix", kind)
	}

	return t, checkURL(t.URL)
}

// Validation errors for Matrix targets.
var (
	ErrRoom  = errors.New("a Matrix room ID starts with !; you can find it in the room's settings")
	ErrToken = errors.New("for Matrix, give the access token of an account that is in the room")
)

// Host returns the host of the target's URL, which is safe to display.
func (t Target) Host() string {
	u, err := url.Parse(t.URL)
	if err != nil {
		return ""
	}
	return u.Host
}

// For reports whether a department's alerts go to the target.
func (t Target) For(department string) bool { return t.Department == "" || t.Department == department }

// String describes the target for logs, without the secret part of its URL.
func (t Target) String() string {
	if host := t.Host(); host != "" {
		return string(t.Kind) + " at " + host
	}
	return string(t.Kind)
}
