// SPDX-License-Identifier: Apache-2.0

package rotas

import (
	"io"
	"net/http"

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

// SetFeed handles POST /calendar, which replaces or revokes the user's calendar URL.
func (p *Pages) SetFeed(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	secret, hash := session.NewFeedSecret(r)
	cmd := &desk.SetAccountData{Namespace: feedNamespace, Item: feedItem, Data: hash}
	if _, err := p.Submit(r, who, cmd); err != nil {
		return err
	}
	if secret == "" {
		return p.RedirectWithSuccess(w, r, "/rota", "Your calendar link was revoked and no longer works.")
	}

	address := p.URL() + "/calendar/" + who.Account + "/" + secret + "/shifts.ics"
	return p.showRota(w, r, who, rotaData{View: feedView, Feed: session.FeedLink{On: true, Address: address}}, nil)
}

// Feed handles GET /calendar/{account}/{token}/shifts.ics, which serves a user's shifts as
// iCalendar.
func (p *Pages) Feed(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	account := r.PathValue("account")
	notFound := session.NotFound("This calendar link no longer works. You can create a new one on the Rota page.")
	text, err := desk.Read(r.Context(), p, desk.StaffActor(account, ""), func(rd desk.Reader) (string, error) {
		if !session.ValidFeedToken(r, rd.AccountData(feedNamespace, feedItem)) {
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
