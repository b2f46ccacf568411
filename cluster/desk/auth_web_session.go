// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// WebSession is a sign-in to the staff pages. The desk only stores the hash of its cookie.
type WebSession struct {
	Hash    string // hex SHA-256 of the cookie
	Account string `departure:"own"`
	Opened  Time
	Expires Time // extended by use

	Provider bool `since:"4"` // authenticated by the identity provider, which handles two-factor itself
}

// How long a web session lasts without use, and in total.
const (
	webSessionIdleTimeout = 12 * time.Hour
	webSessionMaxAge      = 14 * 24 * time.Hour
)

func webKey(hash string) key       { return key("").word(hash) }
func (w *WebSession) table() Table { return "web-session" }
func (w *WebSession) key() key     { return webKey(w.Hash) }

func (w *WebSession) entries() []IndexEntry {
	return append(expiry(w.Expires), IndexEntry{byAccount, string(key("").word(w.Account))})
}

func webSessionsOf(src ReadTx, account string) []*WebSession {
	return scan[WebSession](src, Range{Index: byAccount, Prefix: string(staffKey(account))})
}

// OpenWebSession creates a session for a user whom a front end has authenticated.
type OpenWebSession struct {
	Hash, Account string
	Provider      bool   `since:"4"` // as WebSession.Provider
	Method        string `since:"5"` // sign-in method unless Provider is set: ByPassword, ByLink or ByDirectory
}

func (x *OpenWebSession) apply(s *state) (Result, error) {
	p := get[Staff](s, staffKey(x.Account))
	switch {
	case !p.enabled():
		return Result{}, refuse(NotAllowed)
	case !x.Provider && x.Method != ByDirectory && campusOnly(s.tx):
		return Result{}, refuseField(NotAllowed, FieldCampusOnly)
	case !isHexHash(x.Hash):
		return Result{}, refuseField(Invalid, FieldHash)
	case get[WebSession](s, webKey(x.Hash)) != nil:
		return Result{}, refuseField(Exists, FieldHash)
	}

	put(s, &WebSession{
		Hash:     x.Hash,
		Account:  x.Account,
		Opened:   s.now,
		Expires:  s.now.Add(webSessionIdleTimeout),
		Provider: x.Provider,
	})

	if x.Provider {
		s.auditSignIn(x.Account, ByProvider)
	} else {
		s.auditSignIn(x.Account, x.Method)
	}

	return s.endOldSessions(x.Account), nil
}

// endOldSessions ends the least recently used web sessions of an account that has too many.
func (s *state) endOldSessions(account string) Result {
	found := webSessionsOf(s.tx, account)
	if len(found) <= maxWebSessions {
		return Result{}
	}

	slices.SortStableFunc(found, func(a, b *WebSession) int { return cmp.Compare(a.Expires, b.Expires) })
	for _, w := range found[:len(found)-maxWebSessions] {
		s.dropWebSession(w)
	}
	return s.webSessionsEnded(account)
}

// TouchWebSession extends a session that is in use. Front ends propose it when half of its time has
// passed, not with every page.
type TouchWebSession struct{ Hash string }

func (x *TouchWebSession) apply(s *state) (Result, error) {
	w := get[WebSession](s, webKey(x.Hash))
	if w == nil || s.now >= w.Expires {
		return Result{}, refuseField(NotFound, "session")
	}
	w.Expires = min(s.now.Add(webSessionIdleTimeout), w.Opened.Add(webSessionMaxAge))
	put(s, w)
	return Result{}, nil
}

// CloseWebSession signs a user out. It does nothing if the session has ended.
type CloseWebSession struct {
	Hash string
	// Chats and Tickets specify how to hand over the actor's open chats and assigned tickets. If
	// any handover fails, nothing changes and the actor stays signed in.
	Chats   []ChatHandover   `since:"4"`
	Tickets []TicketHandover `since:"4"`
	Leaves  bool             `since:"5"` // take the actor's pages off duty immediately, even if Chats is empty
}

func (x *CloseWebSession) apply(s *state) (Result, error) {
	w := get[WebSession](s, webKey(x.Hash))
	if w == nil {
		return Result{}, nil
	}
	if err := s.authorize(OwnAccount, AccessObject{Owner: w.Account}); err != nil {
		return Result{}, refuseField(NotFound, "session")
	}

	s.dropWebSession(w)
	result := s.webSessionsEnded(w.Account)
	if s.staffActor() != w.Account {
		return result, nil
	}

	more, err := s.handOverTickets(x.Tickets)
	result = result.and(more)
	if err != nil || (len(x.Chats) == 0 && !x.Leaves) {
		return result, err
	}

	more, err = s.handOver(x.Chats)
	return result.and(more), err
}

// endWebSessions signs an account out of all browsers.
func (s *state) endWebSessions(account string) Result {
	found := webSessionsOf(s.tx, account)
	for _, w := range found {
		s.dropWebSession(w)
	}

	for _, b := range pushBrowsersOf(s.tx, account) { // subscriptions from earlier sessions
		s.removePushBrowser(b)
	}

	if len(found) == 0 {
		return Result{}
	}
	return s.webSessionsEnded(account)
}

// webSessionsEnded makes the nodes check whether an account's open pages are still signed in.
func (s *state) webSessionsEnded(account string) Result {
	return s.emitTo(account, Event{Kind: WebSessionEnded, Staff: account})
}

// webBrowser is the name of the browser of a web session, so that people can tell their sessions
// apart. It is removed with the session.
type webBrowser struct {
	Hash    string // the session's hash
	Name    string // "Firefox on Windows"
	Expires Time
}

func (b *webBrowser) table() Table          { return "web-browser" }
func (b *webBrowser) key() key              { return webKey(b.Hash) }
func (b *webBrowser) entries() []IndexEntry { return expiry(b.Expires) }

// SetBrowserName records the name of a web session's browser.
type SetBrowserName struct{ Hash, Name string }

func (x *SetBrowserName) apply(s *state) (Result, error) {
	w := get[WebSession](s, webKey(x.Hash))
	switch {
	case w == nil:
		return Result{}, refuseField(NotFound, "session")
	case !isPlainText(x.Name, 100):
		return Result{}, refuseField(Invalid, FieldName)
	}

	put(s, &webBrowser{Hash: w.Hash, Name: x.Name, Expires: w.Opened.Add(webSessionMaxAge)})
	return Result{}, nil
}

// dropWebSession removes a web session with its browser name and push subscriptions.
func (s *state) dropWebSession(w *WebSession) {
	remove(s, w)
	for _, b := range pushBrowsersOf(s.tx, w.Account) {
		if b.Session == w.Hash {
			s.removePushBrowser(b)
		}
	}
	remove(s, &webBrowser{Hash: w.Hash})
}

// BrowserName returns the name of a web session's browser; "" if it is unknown. Only for nodes and the
// session's owner.
func (r Reader) BrowserName(w *WebSession) string {
	if !r.requireAccount(w.Account) {
		return ""
	}
	return loadOr(r.src, &webBrowser{Hash: w.Hash}).Name
}

// WebSession returns the session that belongs to a cookie's hash and is valid at now, or NotFound.
// Nodes only.
func (r Reader) WebSession(hash string, now Time) (*WebSession, error) {
	w, err := readOneAuthorized[WebSession](r, NodeOperations, webKey(hash), "session")
	if err == nil && (now >= w.Expires || !load[Staff](r.src, staffKey(w.Account)).enabled()) {
		return nil, refuseField(NotFound, "session")
	}
	return w, err
}

// WebSessions lists an account's web sessions, including expired ones. Only for nodes and the
// account itself.
func (r Reader) WebSessions(account string) []*WebSession {
	if !r.requireAccount(account) {
		return nil
	}
	return webSessionsOf(r.src, account)
}
