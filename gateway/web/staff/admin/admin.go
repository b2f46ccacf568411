// SPDX-License-Identifier: Apache-2.0

// Package admin has the pages for running a desk: people and their invitations, departments with their rota, FAQs, canned
// replies, nodes, statistics and erasure. It also has the pages of a person's own account: devices, password, browsers.
package admin

import (
	"cmp"
	"context"
	"math"
	"net/http"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/limit"
	"refdesk/gateway/manage"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// Deps are the services that the administration pages get from the node.
type Deps struct {
	Connect  Connect       // how XMPP clients connect
	ChatURL  string        // base URL for patrons, without a final slash: "https://chat.desk.example"
	Mailer   manage.Mailer // sends invitations; nil: the page shows the link instead
	Captured func() bool   // whether mails stay on the desk instead of being sent, as in the demo
	Cluster  Cluster

	MailStatus func(context.Context) (manage.MailStatus, error) // whether mails to staff get out; nil: they do

	FiguresFetched func() // is told whenever a program fetches the figures

	FAQSearch FAQSearch
	Accounts  MailAccounts
	Patrons   Patrons
	Files     desk.Blobs
	Uploads   *files.Service // receives the pictures of FAQs
	Push      Push
	Webhooks  manage.Webhooks
}

// Pages serves the administration pages, and those of a person's own account.
type Pages struct {
	*session.Service
	deps   Deps
	forgot *limit.Buckets // mails requested by people without a password, by network
	asked  chan linkRequest

	counting  chan struct{} // full while statistics are being read
	importing chan struct{} // full while a file with patrons is being read
}

// New creates the administration pages.
func New(s *session.Service, deps Deps) *Pages {
	return &Pages{s, deps, limit.NewBuckets(forgotEvery, forgotBurst), make(chan linkRequest, linkQueue), make(chan struct{}, 1), make(chan struct{}, 1)}
}

// Manager returns what does deeds for an actor. Every call of it counts.
func (p *Pages) Manager(actor desk.Actor) manage.Manager {
	m := p.Service.Manager(actor, desk.Key{})
	m.URL, m.Mailer, m.MailStatus = p.URL(), p.deps.Mailer, p.deps.MailStatus
	return m
}

// manage returns what does the deed of a form.
func (p *Pages) manage(r *http.Request, who *session.Identity) manage.Manager {
	m := p.Manager(who.Actor)
	m.Key = cmp.Or(who.Key(r.PostFormValue("key")), m.Key)
	return m
}

// outdated reports whether records have changed since a form was shown, so that saving it would undo somebody's work. A form that is sent
// twice has changed them itself.
func (p *Pages) outdated(r *http.Request, who *session.Identity, fingerprint string) bool {
	again, _ := desk.Get(r.Context(), p, p.Node(), func(rd desk.Reader) bool { return rd.Applied(who.Key(r.PostFormValue("key"))) })
	seen := r.PostFormValue("seen")
	return seen != "" && seen != fingerprint && !again
}

// outcome redirects to a page, with the sentence for a deed that was done, or with the mistake that kept it from being done.
func (p *Pages) outcome(w http.ResponseWriter, r *http.Request, page, done string, err error) error {
	if err != nil {
		return p.NothingChanged(w, r, page, err)
	}
	return p.Done(w, r, page, done)
}

// removed is Done for the removal of something that may have been gone already.
func (p *Pages) removed(w http.ResponseWriter, r *http.Request, page, done string, err error) error {
	if err != nil && session.Refusal(err, desk.NotFound) == nil {
		return session.OrNoQuorum(err)
	}
	return p.Done(w, r, page, done)
}

func (p *Pages) mailStatus(ctx context.Context) (manage.MailStatus, error) {
	return p.Manager(p.Node()).CheckMail(ctx)
}

// takeTurn waits for work that one request does at a time. done lets the next one begin.
func takeTurn(r *http.Request, turn chan struct{}) (done func(), err error) {
	select {
	case turn <- struct{}{}:
		return func() { <-turn }, nil
	case <-r.Context().Done():
		return nil, r.Context().Err()
	}
}

const csvType = "text/csv; charset=utf-8"

// download makes the response a file that the browser saves.
func download(w http.ResponseWriter, name, contentType string) {
	w.Header().Set("Content-Type", contentType)
	w.Header().Set("Content-Disposition", `attachment; filename="`+name+`"`)
}

// decimal formats a number for a field; 0, which means the default, becomes empty.
func decimal(n uint64) string {
	if n == 0 {
		return ""
	}
	return strconv.FormatUint(n, 10)
}

// typedNumber is the reverse of decimal. What is no number becomes one beyond every limit, so that the deed refuses it with its own sentence.
func typedNumber(typed string) uint64 {
	if n, ok := form.Number(typed, math.MaxInt32); ok {
		return n
	}
	return math.MaxInt32
}
