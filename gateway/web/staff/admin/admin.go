// SPDX-License-Identifier: Apache-2.0

// Package admin serves the administration pages: staff and invitations, departments and rotas,
// FAQs, saved replies, nodes, statistics and erasure. It also serves each user's account pages:
// devices, password and sessions.
package admin

import (
	"cmp"
	"context"
	"math"
	"net/http"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/limit"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// Deps are the services that the administration pages get from the node.
type Deps struct {
	Connect  Connect         // how XMPP clients connect
	ChatURL  string          // base URL of the patron pages, without a trailing slash
	Mailer   adminops.Mailer // sends invitations; nil: the page shows the link instead
	Captured func() bool     // reports whether email is captured instead of sent, as in the demo
	Cluster  Cluster

	MailStatus func(context.Context) (adminops.MailStatus, error) // whether email to staff can be sent; nil means yes

	StatsFetched func() // called for each request served by the statistics feed

	PictureClient *http.Client // see importer.Importer.Web

	FAQSearch FAQSearch
	Accounts  MailAccounts
	Patrons   Patrons
	Files     desk.Blobs
	Uploads   *files.Service // handles image uploads for FAQs
	Push      Push
	Webhooks  adminops.Webhooks
	SMS       adminops.SMSGateways
}

// Pages holds the handlers of the administration and account pages.
type Pages struct {
	*session.Service
	deps          Deps
	forgotLimiter *limit.Buckets // limits password reset requests per network
	linkRequests  chan linkRequest

	statsSem  chan struct{} // allows one statistics query at a time
	importSem chan struct{} // allows one import file to be parsed at a time
}

// New creates the administration pages.
func New(s *session.Service, deps Deps) *Pages {
	return &Pages{
		Service:       s,
		deps:          deps,
		forgotLimiter: limit.NewBuckets(forgotInterval, forgotBurst),
		linkRequests:  make(chan linkRequest, linkQueueSize),
		statsSem:      make(chan struct{}, 1),
		importSem:     make(chan struct{}, 1),
	}
}

// Manager returns a adminops.Manager for admin operations as actor, without an idempotency key.
func (p *Pages) Manager(actor desk.Actor) adminops.Manager {
	m := p.Service.Manager(actor, desk.IdempotencyKey{})
	m.URL = p.URL()
	m.Mailer = p.deps.Mailer
	m.Issuers = p.issuers()
	m.GroupRoles = len(p.Rules().Roles) > 0
	m.GroupDepartments = len(p.Rules().Departments) > 0
	m.MailStatus = p.deps.MailStatus
	return m
}

// formManager is like Manager, but uses the submitted form's idempotency key.
func (p *Pages) formManager(r *http.Request, who *session.Identity) adminops.Manager {
	m := p.Manager(who.Actor)
	m.Key = cmp.Or(who.Key(r.PostFormValue("key")), m.Key)
	return m
}

// isStaleForm reports whether the records have changed since the form was rendered, so that saving
// would overwrite another edit. A resubmission of an already applied form is not stale.
func (p *Pages) isStaleForm(r *http.Request, who *session.Identity, fingerprint string) bool {
	seen := r.PostFormValue("seen")
	return seen != "" && seen != fingerprint && !p.isResubmitted(r, who)
}

// isResubmitted reports whether the form's idempotency key has been used already.
func (p *Pages) isResubmitted(r *http.Request, who *session.Identity) bool {
	resubmitted, _ := desk.Get(r.Context(), p, p.Node(), func(rd desk.Reader) bool {
		return rd.Applied(who.Key(r.PostFormValue("key")))
	})
	return resubmitted
}

// finish redirects to page and flashes message, or the validation error if err is one.
func (p *Pages) finish(w http.ResponseWriter, r *http.Request, page, message string, err error) error {
	if err != nil {
		return p.NothingChanged(w, r, page, err)
	}
	return p.Done(w, r, page, message)
}

// finishDelete redirects to page after a deletion. NotFound counts as success.
func (p *Pages) finishDelete(w http.ResponseWriter, r *http.Request, page, message string, err error) error {
	if err != nil && session.Refusal(err, desk.NotFound) == nil {
		return session.OrNoQuorum(err)
	}
	return p.Done(w, r, page, message)
}

func (p *Pages) mailStatus(ctx context.Context) (adminops.MailStatus, error) {
	return p.Manager(p.Node()).CheckMail(ctx)
}

// acquire blocks until it holds the semaphore or the request is cancelled.
func acquire(r *http.Request, sem chan struct{}) (release func(), err error) {
	select {
	case sem <- struct{}{}:
		return func() { <-sem }, nil
	case <-r.Context().Done():
		return nil, r.Context().Err()
	}
}

const csvType = "text/csv; charset=utf-8"

// setDownloadHeaders marks the response as an attachment with the given file name.
func setDownloadHeaders(w http.ResponseWriter, name, contentType string) {
	w.Header().Set("Content-Type", contentType)
	w.Header().Set("Content-Disposition", `attachment; filename="`+name+`"`)
}

// formatNonZero formats n, or returns "" for 0, which forms use to mean the default.
func formatNonZero(n uint64) string {
	if n == 0 {
		return ""
	}
	return strconv.FormatUint(n, 10)
}

// parseNumberField is the inverse of formatNonZero. Invalid input yields an out-of-range value, so
// that the operation rejects it with its own message.
func parseNumberField(typed string) uint64 {
	if n, ok := form.Number(typed, math.MaxInt32); ok {
		return n
	}
	return math.MaxInt32
}
