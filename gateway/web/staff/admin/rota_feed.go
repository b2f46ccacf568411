// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"io"
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/session"
)

// Calendar apps fetch a user's shifts from a secret URL. The secret's hash is stored under a fixed
// account data key, so each account has at most one URL.
const (
	feedNamespace = desk.CalendarNamespace
	feedItem      = "address"
)

// feedData is the state of a secret feed URL, for the calendar or for statistics.
type feedData struct {
	On      bool
	Address string // shown once, right after it was created
}

// SetFeed handles POST /calendar, which replaces or revokes the user's calendar URL.
func (p *Pages) SetFeed(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	secret, hash := newFeedSecret(r)
	cmd := &desk.SetAccountData{Namespace: feedNamespace, Item: feedItem, Data: hash}
	if _, err := p.Submit(r, who, cmd); err != nil {
		return err
	}
	if secret == "" {
		return p.Done(w, r, "/rota", "Your calendar link was revoked and no longer works.")
	}

	address := p.URL() + "/calendar/" + who.Account + "/" + secret + "/shifts.ics"
	return p.showRota(w, r, who, rotaData{View: feedView, Feed: feedData{On: true, Address: address}}, nil)
}

// newFeedSecret generates a feed secret and its hash. Both are empty if the form revokes the URL.
func newFeedSecret(r *http.Request) (secret string, hash []byte) {
	if r.PostFormValue("do") == "end" {
		return "", nil
	}
	secret = strings.ToLower(rand.Text())
	return secret, feedHash(secret)
}

// validFeedToken reports whether the token in the request path matches hash.
func validFeedToken(r *http.Request, hash []byte) bool {
	return subtle.ConstantTimeCompare(hash, feedHash(r.PathValue("token"))) == 1
}

func feedHash(secret string) []byte {
	sum := sha256.Sum256([]byte(secret))
	return []byte(hex.EncodeToString(sum[:]))
}

// Feed handles GET /calendar/{account}/{token}/shifts.ics, which serves a user's shifts as
// iCalendar.
func (p *Pages) Feed(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	account := r.PathValue("account")
	notFound := session.NotFound("This calendar link no longer works. You can create a new one on the Rota page.")
	text, err := desk.Read(r.Context(), p, desk.StaffActor(account, ""), func(rd desk.Reader) (string, error) {
		if !validFeedToken(r, rd.AccountData(feedNamespace, feedItem)) {
			return "", notFound
		}
		return rota.CalendarFeed(rd, account, "Shifts", r.Host, p.Config.Now())
	})
	if session.Refusal(err, desk.NotAllowed, desk.NotFound) != nil { // unknown or disabled account
		return notFound
	}
	if err != nil {
		return err
	}

	w.Header().Set("Content-Type", "text/calendar; charset=utf-8")
	_, err = io.WriteString(w, text)
	return err
}
