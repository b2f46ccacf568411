// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"errors"
	"io"
	"net"
	"net/netip"
	"slices"
	"strings"
	"time"

	"blitiri.com.ar/go/spf"
	"github.com/emersion/go-msgauth/authres"
	"github.com/emersion/go-msgauth/dkim"
	"github.com/emersion/go-msgauth/dmarc"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk/lazyregexp"
)

// DNS is the subset of *net.Resolver needed to authenticate senders.
type DNS interface {
	LookupTXT(ctx context.Context, name string) ([]string, error)
	LookupMX(ctx context.Context, name string) ([]*net.MX, error)
	LookupIPAddr(ctx context.Context, host string) ([]net.IPAddr, error)
	LookupAddr(ctx context.Context, addr string) ([]string, error)
}

// Limits per message: total DNS time, DKIM signatures verified, and bytes read to find From.
const (
	dnsTimeout    = 30 * time.Second
	maxSignatures = 8
	maxFromHeader = 256 << 10
)

// arrival identifies the SMTP client that delivered a message.
type arrival struct {
	peer netip.Addr
	helo string
	from string // the envelope's sender
}

// checkSender verifies SPF, DKIM and DMARC, and returns an Authentication-Results field to prepend
// (RFC 8601). It returns "" if the client is the library's own relay, whose results apply and whose
// IP address says nothing about the sender.
func (ib *Inbox) checkSender(ctx context.Context, a arrival, s *spool) string {
	if ib.cfg.DNS == nil || !isPublic(a.peer) {
		return ""
	}

	// This comes before the timeout starts, which is for the DNS only.
	from, err := fromDomain(ctx, s)
	if err != nil {
		return "Authentication-Results: " + ib.cfg.Domain + "; dmarc=temperror\r\n"
	}

	ctx, cancel := context.WithTimeout(ctx, dnsTimeout)
	defer cancel()
	if own, err := ib.isOwnRelay(ctx, a.peer); own || err != nil {
		return "" // our relay, or DNS is unavailable
	}

	c := senderCheck{dns: ib.cfg.DNS, from: from}
	c.checkSPF(ctx, a)
	if withinDKIMLimits(s.reader()) {
		c.checkDKIM(ctx, s.reader())
	}
	c.checkDMARC(ctx)
	return "Authentication-Results: " + authres.Format(ib.cfg.Domain, c.results) + "\r\n"
}

// isPublic reports whether an IP address is outside this machine and private networks.
func isPublic(a netip.Addr) bool { return a.IsGlobalUnicast() && !a.IsPrivate() }

// fromDomain returns the domain in a message's From field, as the DNS spells it.
func fromDomain(ctx context.Context, s *spool) (string, error) {
	end, err := beginParse(ctx)
	if err != nil {
		return "", err
	}
	defer end()

	from := mail.Parse(ctx, io.LimitReader(s.reader(), maxFromHeader)).FromAddress()
	if !strings.Contains(from.Addr, "@") {
		return "", nil
	}

	from.Addr = mailboxKey(from.Addr)
	return strings.TrimSuffix(domainOf(from), "."), nil
}

// isOwnRelay reports whether peer is an MX host of the desk's domain, or shares an organisational
// domain with one.
func (ib *Inbox) isOwnRelay(ctx context.Context, peer netip.Addr) (bool, error) {
	all, err := ib.cfg.DNS.LookupMX(ctx, ib.cfg.Domain)
	if err != nil && !notFound(err) {
		return false, err
	}

	// The peer controls its reverse DNS, so a failure there must not exempt it from the check.
	names, _ := ib.cfg.DNS.LookupAddr(ctx, peer.String())

	for _, mx := range all {
		if ib.resolvesTo(ctx, mx.Host, peer) {
			return true, nil
		}
	}
	// PTR records can be forged, so require forward-confirmed reverse DNS.
	for _, name := range names[:min(len(names), 5)] {
		sameOrg := slices.ContainsFunc(all, func(mx *net.MX) bool { return mimeparse.SameOrganisation(name, mx.Host) })
		if sameOrg && ib.resolvesTo(ctx, name, peer) {
			return true, nil
		}
	}
	return false, nil
}

func (ib *Inbox) resolvesTo(ctx context.Context, host string, peer netip.Addr) bool {
	addrs, err := ib.cfg.DNS.LookupIPAddr(ctx, host)
	return err == nil && slices.ContainsFunc(addrs, func(a net.IPAddr) bool {
		ip, ok := netip.AddrFromSlice(a.IP)
		return ok && ip.Unmap() == peer
	})
}

// notFound reports whether err means that the DNS record does not exist.
func notFound(err error) bool {
	e, ok := errors.AsType[*net.DNSError](err)
	return ok && e.IsNotFound
}

// senderCheck collects the authentication results for the From domain.
type senderCheck struct {
	dns     DNS
	from    string
	results []authres.Result

	spfDomain   string   // the domain that SPF has passed for
	dkimDomains []string // the domains whose signatures are valid
	temporary   bool     // a lookup failed temporarily
}

// checkSPF evaluates SPF for the MAIL FROM domain, or for HELO if the sender is null (RFC 7208).
func (c *senderCheck) checkSPF(ctx context.Context, a arrival) {
	domain := a.from[strings.LastIndexByte(a.from, '@')+1:]
	if a.from == "" {
		domain = a.helo
	}

	result, _ := spf.CheckHostWithSender(a.peer.AsSlice(), a.helo, a.from, spf.WithContext(ctx), spf.WithResolver(c.dns))
	switch result {
	case spf.Pass:
		c.spfDomain = strings.ToLower(strings.TrimSuffix(domain, "."))
	case spf.TempError:
		c.temporary = true
	}
	c.results = append(c.results, &authres.SPFResult{Value: authres.ResultValue(result), From: sanitiseDomain(domain)})
}

// checkDKIM verifies the signatures (RFC 6376).
func (c *senderCheck) checkDKIM(ctx context.Context, r io.Reader) {
	found, err := dkim.VerifyWithOptions(r, &dkim.VerifyOptions{
		MaxVerifications: maxSignatures,
		LookupTXT:        func(name string) ([]string, error) { return c.dns.LookupTXT(ctx, name) },
	})
	if (err != nil && !errors.Is(err, dkim.ErrTooManySignatures)) || len(found) == 0 {
		c.results = append(c.results, &authres.DKIMResult{Value: authres.ResultNone})
		return
	}

	for _, v := range found {
		var value authres.ResultValue = authres.ResultFail
		switch {
		case v.Err == nil:
			value = authres.ResultPass
			c.dkimDomains = append(c.dkimDomains, strings.ToLower(v.Domain))
		case dkim.IsTempFail(v.Err):
			value = authres.ResultTempError
			c.temporary = true
		case dkim.IsPermFail(v.Err):
			value = authres.ResultPermError
		}

		c.results = append(c.results, &authres.DKIMResult{Value: value, Domain: sanitiseDomain(v.Domain)})
	}
}

// checkDMARC looks up the From domain's policy and checks SPF and DKIM alignment (RFC 7489 §6.6.2).
func (c *senderCheck) checkDMARC(ctx context.Context) {
	var value authres.ResultValue = authres.ResultNone
	record, err := c.policy(ctx)
	switch {
	case err != nil && dmarc.IsTempFail(err):
		value = authres.ResultTempError
	case err != nil: // missing or malformed record
	case c.aligned(c.spfDomain, record.SPFAlignment),
		slices.ContainsFunc(c.dkimDomains, func(d string) bool { return c.aligned(d, record.DKIMAlignment) }):
		value = authres.ResultPass
	case c.temporary:
		value = authres.ResultTempError
	default:
		value = authres.ResultFail
	}

	c.results = append(c.results, &authres.DMARCResult{Value: value, From: sanitiseDomain(c.from)})
}

// policy returns the DMARC record of the From domain or of its organisational domain.
func (c *senderCheck) policy(ctx context.Context) (*dmarc.Record, error) {
	lookup := &dmarc.LookupOptions{LookupTXT: func(name string) ([]string, error) { return c.dns.LookupTXT(ctx, name) }}
	record, err := dmarc.LookupWithOptions(c.from, lookup)
	if org := mimeparse.Organisation(c.from); errors.Is(err, dmarc.ErrNoPolicy) && org != c.from {
		return dmarc.LookupWithOptions(org, lookup)
	}
	return record, err
}

// aligned reports whether an authenticated domain is aligned with the From domain.
func (c *senderCheck) aligned(domain string, mode dmarc.AlignmentMode) bool {
	return domain != "" && (domain == c.from || (mode != dmarc.AlignmentStrict && mimeparse.SameOrganisation(domain, c.from)))
}

var invalidHostChars = lazyregexp.New(`[^a-zA-Z0-9._-]`)

// sanitiseDomain strips characters that could inject header fields or forged results.
func sanitiseDomain(domain string) string {
	if len(domain) > 253 {
		return ""
	}
	return invalidHostChars().ReplaceAllString(domain, "")
}
