// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/go-ldap/ldap/v3"
)

// The health probe is a test search. Status requests block on it, so its timeout is short.
const (
	probeTimeout = 3 * time.Second
	probeTTL     = 30 * time.Second // immediate failures are cheap to retry and aren't cached
)

// probeCache holds the result of the last health probe.
type probeCache struct {
	mu       sync.Mutex
	err      error
	password string    // the service account password that was tried
	until    time.Time // expiry time; zero if invalidated
}

// observe invalidates the cached result if the outcome of a real connection contradicts it.
func (p *probeCache) observe(err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if (err == nil) != (p.err == nil) {
		p.until = time.Time{}
	}
}

// Problem returns a diagnosis and advice if LDAP sign-in is unavailable, and otherwise "".
func (l *LDAP) Problem(ctx context.Context) string {
	const prefix = "Nobody can sign in with their directory password: "
	password, err := l.cfg.Password()
	if err != nil {
		return fmt.Sprintf(prefix+"the file in ldap.password_file can’t be read (%v). Make it readable by the service user.", err)
	}

	err = l.checkHealth(ctx, password)
	switch {
	case err == nil:
		return ""
	case isBadPassword(err):
		return fmt.Sprintf(prefix+"%s rejected the desk’s bind credentials. Correct ldap.user or the file in ldap.password_file, and check whether that user is locked.", l.cfg.URL)
	}
	return fmt.Sprintf(prefix+"the server isn’t responding (%v). Make sure it is running, and check ldap.url, ldap.ca and ldap.base.", err)
}

func isBadPassword(err error) bool {
	return ldap.IsErrorAnyOf(err, ldap.LDAPResultInvalidCredentials, ldap.ErrorEmptyPassword)
}

// checkHealth probes the server or returns a cached result. To avoid an account lockout, it doesn't
// retry a rejected password; the next sign-in or sync shows whether it works again.
func (l *LDAP) checkHealth(ctx context.Context, password string) error {
	p := &l.probe
	began := time.Now()
	p.mu.Lock()
	last := p.err
	cached := p.password == password && !p.until.IsZero() && (began.Before(p.until) || isBadPassword(p.err))
	p.mu.Unlock()
	if cached {
		return last
	}

	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()

	c, closeConn, err := l.connect(ctx)
	if err == nil {
		_, err = l.searchUsers(c, l.loginFilter("refdesk-status"), 2)
		closeConn()
	}

	until := time.Now().Add(probeTTL)
	if err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		err = fmt.Errorf("%s has not responded for %s", l.cfg.URL, probeTimeout)
	} else if err != nil {
		until = began
	}

	p.mu.Lock()
	defer p.mu.Unlock()

	p.err = err
	p.password = password
	p.until = until
	return err
}
