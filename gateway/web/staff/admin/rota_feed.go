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

// A calendar program reads somebody's shifts from a URL that only they know. The desk stores the hash of its secret part among
// the data of the account, so that each account has at most one.
const (
	feedNamespace = desk.CalendarNamespace
	feedItem      = "address"
)

// feedData is what a page says about a secret URL for programs: for calendars on the rota, for statistics on the figures.
type feedData struct {
	On      bool
	Address string // shown once, right after it was created
}

// SetFeed handles POST /calendar: it creates a new URL for the reader's shifts, which replaces the old one, or removes it.
func (p *Pages) SetFeed(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	secret, hash := newFeedSecret(r)
	if _, err := p.Submit(r, who, &desk.SetAccountData{Namespace: feedNamespace, Item: feedItem, Data: hash}); err != nil {
		return err
	}
	if secret == "" {
		return p.Done(w, r, "/rota", "The address for your calendar no longer works.")
	}
	address := p.URL() + "/calendar/" + who.Account + "/" + secret + "/shifts.ics"
	return p.showRota(w, r, who, rotaData{Feed: feedData{On: true, Address: address}}, nil)
}

// newFeedSecret returns the secret part of a new URL, and the hash that the desk stores. Both are empty if the form removes the URL.
func newFeedSecret(r *http.Request) (secret string, hash []byte) {
	if r.PostFormValue("do") == "end" {
		return "", nil
	}
	secret = strings.ToLower(rand.Text())
	return secret, feedHash(secret)
}

// opensFeed reports whether the path of a request has the secret of a stored hash.
func opensFeed(r *http.Request, hash []byte) bool {
	return subtle.ConstantTimeCompare(hash, feedHash(r.PathValue("token"))) == 1
}

func feedHash(secret string) []byte {
	sum := sha256.Sum256([]byte(secret))
	return []byte(hex.EncodeToString(sum[:]))
}

// Feed handles GET /calendar/{account}/{token}/shifts.ics: somebody's shifts for their calendar program.
func (p *Pages) Feed(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	account, gone := r.PathValue("account"), session.NotFound("This calendar's address no longer works. You can make a new one on the page Rota.")
	text, err := desk.Read(r.Context(), p, desk.StaffActor(account, ""), func(rd desk.Reader) (string, error) {
		if !opensFeed(r, rd.AccountData(feedNamespace, feedItem)) {
			return "", gone
		}
		return rota.Feed(rd, account, "Shifts", r.Host, p.Config.Now())
	})
	if session.Refusal(err, desk.NotAllowed, desk.NotFound) != nil { // there is no such account, or it is disabled
		return gone
	}
	if err != nil {
		return err
	}
	w.Header().Set("Content-Type", "text/calendar; charset=utf-8")
	_, err = io.WriteString(w, text)
	return err
}
