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

func (w *WebSession) entries() []Entry {
	return append(expiry(w.Expires), Entry{byAccount, string(key("").word(w.Account))})
}

func webSessionsOf(src Source, account string) []*WebSession {
	return scan[WebSession](src, Range{Index: byAccount, Prefix: string(staffKey(account))})
}

// OpenWebSession creates a session for a user whom a front end has authenticated.
type OpenWebSession struct {
	Hash, Account string
	Provider      bool   `since:"4"` // as WebSession.Provider
	Way           string `since:"5"` // sign-in method unless Provider is set: ByPassword, ByLink or ByDirectory
}

func (x *OpenWebSession) apply(s *state) (Reply, error) {
	p := get[Staff](s, staffKey(x.Account))
	switch {
	case !p.enabled():
		return Reply{}, refuse(NotAllowed)
	case !x.Provider && x.Way != ByDirectory && campusOnly(s.tx):
		return Reply{}, refuseField(NotAllowed, FieldCampusOnly)
	case !isHexHash(x.Hash):
		return Reply{}, refuseField(Invalid, FieldHash)
	case get[WebSession](s, webKey(x.Hash)) != nil:
		return Reply{}, refuseField(Exists, FieldHash)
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
		s.auditSignIn(x.Account, x.Way)
	}

	return s.endOldSessions(x.Account), nil
}

// endOldSessions ends the least recently used web sessions of an account that has too many.
func (s *state) endOldSessions(account string) Reply {
	found := webSessionsOf(s.tx, account)
	if len(found) <= maxWebSessions {
		return Reply{}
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

func (x *TouchWebSession) apply(s *state) (Reply, error) {
	w := get[WebSession](s, webKey(x.Hash))
	if w == nil || s.now >= w.Expires {
		return Reply{}, refuseField(NotFound, "session")
	}
	w.Expires = min(s.now.Add(webSessionIdleTimeout), w.Opened.Add(webSessionMaxAge))
	put(s, w)
	return Reply{}, nil
}

// CloseWebSession signs a user out. It does nothing if the session has ended.
type CloseWebSession struct {
	Hash string
	// Chats and Tickets specify how to hand over the actor's open chats and assigned tickets. If
	// any handover fails, nothing changes and the actor stays signed in.
	Chats   []Handover       `since:"4"`
	Tickets []TicketHandover `since:"4"`
	Leaves  bool             `since:"5"` // take the actor's pages off duty immediately, even if Chats is empty
}

func (x *CloseWebSession) apply(s *state) (Reply, error) {
	w := get[WebSession](s, webKey(x.Hash))
	if w == nil {
		return Reply{}, nil
	}
	if err := s.authorize(OwnAccount, Object{Owner: w.Account}); err != nil {
		return Reply{}, refuseField(NotFound, "session")
	}

	s.dropWebSession(w)
	reply := s.webSessionsEnded(w.Account)
	if s.staffActor() != w.Account {
		return reply, nil
	}

	more, err := s.handOverTickets(x.Tickets)
	reply = reply.and(more)
	if err != nil || (len(x.Chats) == 0 && !x.Leaves) {
		return reply, err
	}

	more, err = s.handOver(x.Chats)
	return reply.and(more), err
}

// endWebSessions signs an account out of all browsers.
func (s *state) endWebSessions(account string) Reply {
	found := webSessionsOf(s.tx, account)
	for _, w := range found {
		s.dropWebSession(w)
	}

	for _, b := range pushBrowsersOf(s.tx, account) { // subscriptions from earlier sessions
		s.removePushBrowser(b)
	}

	if len(found) == 0 {
		return Reply{}
	}
	return s.webSessionsEnded(account)
}

// webSessionsEnded makes the nodes check whether an account's open pages are still signed in.
func (s *state) webSessionsEnded(account string) Reply {
	return s.emitTo(account, Event{Kind: WebSessionEnded, Staff: account})
}

// webBrowser is the name of the browser of a web session, so that people can tell their sessions
// apart. It is removed with the session.
type webBrowser struct {
	Hash    string // the session's hash
	Name    string // "Firefox on Windows"
	Expires Time
}

func (b *webBrowser) table() Table     { return "web-browser" }
func (b *webBrowser) key() key         { return webKey(b.Hash) }
func (b *webBrowser) entries() []Entry { return expiry(b.Expires) }

// NameBrowser records the name of a web session's browser.
type NameBrowser struct{ Hash, Name string }

func (x *NameBrowser) apply(s *state) (Reply, error) {
	w := get[WebSession](s, webKey(x.Hash))
	switch {
	case w == nil:
		return Reply{}, refuseField(NotFound, "session")
	case !isPlainText(x.Name, 100):
		return Reply{}, refuseField(Invalid, FieldName)
	}

	put(s, &webBrowser{Hash: w.Hash, Name: x.Name, Expires: w.Opened.Add(webSessionMaxAge)})
	return Reply{}, nil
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

// Browser returns the name of a web session's browser; "" if it is unknown. Only for nodes and the
// session's owner.
func (r Reader) Browser(w *WebSession) string {
	if !r.requireAccount(w.Account) {
		return ""
	}
	return loadOr(r.src, &webBrowser{Hash: w.Hash}).Name
}
