// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"errors"
	"io"
	"net"
	"net/netip"
	"regexp"
	"slices"
	"strings"
	"time"

	"blitiri.com.ar/go/spf"
	"github.com/emersion/go-msgauth/authres"
	"github.com/emersion/go-msgauth/dkim"
	"github.com/emersion/go-msgauth/dmarc"

	"refdesk/bridge/mail"
)

// DNS looks up what the world says about a sender; *net.Resolver does.
type DNS interface {
	LookupTXT(ctx context.Context, name string) ([]string, error)
	LookupMX(ctx context.Context, name string) ([]*net.MX, error)
	LookupIPAddr(ctx context.Context, host string) ([]net.IPAddr, error)
	LookupAddr(ctx context.Context, addr string) ([]string, error)
}

// The limits of a check: the time for all lookups, the signatures that are verified, and how much of a mail is read to find its From.
const (
	checkTime     = 30 * time.Second
	maxSignatures = 8
	maxFromHeader = 256 << 10
)

// arrival is how a mail came over SMTP.
type arrival struct {
	peer netip.Addr
	helo string
	from string // the envelope's sender
}

// checkSender checks SPF, DKIM and DMARC of a mail that came straight from the internet, and returns an Authentication-Results field to stand
// above it (RFC 8601). It returns "" if a mail server of the library's own passed the mail on: what that server has found out counts, and its
// address says nothing about the sender.
func (d *Inbox) checkSender(ctx context.Context, a arrival, s *spool) string {
	if d.cfg.DNS == nil || !isPublic(a.peer) {
		return ""
	}

	// This comes before the timeout starts, which is for the DNS only.
	from, err := fromDomain(ctx, s)
	if err != nil {
		return "Authentication-Results: " + d.cfg.Domain + "; dmarc=temperror\r\n"
	}

	ctx, cancel := context.WithTimeout(ctx, checkTime)
	defer cancel()
	if own, err := d.ownServer(ctx, a.peer); own || err != nil {
		return "" // without a working DNS nothing can be said
	}

	c := senderCheck{dns: d.cfg.DNS, from: from}
	c.checkSPF(ctx, a)
	if withinDKIMLimits(s.reader()) {
		c.checkDKIM(ctx, s.reader())
	}
	c.checkDMARC(ctx)
	return "Authentication-Results: " + authres.Format(d.cfg.Domain, c.results) + "\r\n"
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

// ownServer reports whether an address belongs to a mail server in front of the desk: one that the domain's MX records name, or another one of
// the same organisation.
func (d *Inbox) ownServer(ctx context.Context, peer netip.Addr) (bool, error) {
	all, err := d.cfg.DNS.LookupMX(ctx, d.cfg.Domain)
	if err != nil && !notFound(err) {
		return false, err
	}

	// The peer controls its reverse DNS, so a failure there must not exempt it from the check.
	names, _ := d.cfg.DNS.LookupAddr(ctx, peer.String())

	for _, mx := range all {
		if d.hasAddress(ctx, mx.Host, peer) {
			return true, nil
		}
	}
	// Anybody may claim any name for their address, so the name has to lead back to it.
	for _, name := range names[:min(len(names), 5)] {
		if slices.ContainsFunc(all, func(mx *net.MX) bool { return mail.SameOrganisation(name, mx.Host) }) && d.hasAddress(ctx, name, peer) {
			return true, nil
		}
	}
	return false, nil
}

func (d *Inbox) hasAddress(ctx context.Context, host string, peer netip.Addr) bool {
	addrs, err := d.cfg.DNS.LookupIPAddr(ctx, host)
	return err == nil && slices.ContainsFunc(addrs, func(a net.IPAddr) bool {
		ip, ok := netip.AddrFromSlice(a.IP)
		return ok && ip.Unmap() == peer
	})
}

// notFound reports whether the DNS has answered that there is nothing.
func notFound(err error) bool {
	e, ok := errors.AsType[*net.DNSError](err)
	return ok && e.IsNotFound
}

// senderCheck gathers what speaks for the domain in From.
type senderCheck struct {
	dns     DNS
	from    string
	results []authres.Result

	sent      string   // the domain that SPF has passed for
	signed    []string // the domains whose signatures are valid
	temporary bool     // something could not be looked up just now
}

// checkSPF asks whether the envelope's domain lets this server send for it (RFC 7208). The null sender stands for the server itself.
func (c *senderCheck) checkSPF(ctx context.Context, a arrival) {
	domain := a.from[strings.LastIndexByte(a.from, '@')+1:]
	if a.from == "" {
		domain = a.helo
	}
	result, _ := spf.CheckHostWithSender(a.peer.AsSlice(), a.helo, a.from, spf.WithContext(ctx), spf.WithResolver(c.dns))
	switch result {
	case spf.Pass:
		c.sent = strings.ToLower(strings.TrimSuffix(domain, "."))
	case spf.TempError:
		c.temporary = true
	}
	c.results = append(c.results, &authres.SPFResult{Value: authres.ResultValue(result), From: hostOnly(domain)})
}

// checkDKIM verifies the signatures (RFC 6376).
func (c *senderCheck) checkDKIM(ctx context.Context, r io.Reader) {
	found, err := dkim.VerifyWithOptions(r, &dkim.VerifyOptions{MaxVerifications: maxSignatures, LookupTXT: func(name string) ([]string, error) { return c.dns.LookupTXT(ctx, name) }})
	if err != nil && !errors.Is(err, dkim.ErrTooManySignatures) || len(found) == 0 {
		c.results = append(c.results, &authres.DKIMResult{Value: authres.ResultNone})
		return
	}
	for _, v := range found {
		var value authres.ResultValue = authres.ResultFail
		switch {
		case v.Err == nil:
			value = authres.ResultPass
			c.signed = append(c.signed, strings.ToLower(v.Domain))
		case dkim.IsTempFail(v.Err):
			value, c.temporary = authres.ResultTempError, true
		case dkim.IsPermFail(v.Err):
			value = authres.ResultPermError
		}
		c.results = append(c.results, &authres.DKIMResult{Value: value, Domain: hostOnly(v.Domain)})
	}
}

// checkDMARC asks whether the domain in From wants to be checked, and whether one of the other results is about it (RFC 7489 §6.6.2).
func (c *senderCheck) checkDMARC(ctx context.Context) {
	var value authres.ResultValue = authres.ResultNone
	record, err := c.policy(ctx)
	switch {
	case err != nil && dmarc.IsTempFail(err):
		value = authres.ResultTempError
	case err != nil: // no record, or one that nobody can read
	case c.aligned(c.sent, record.SPFAlignment), slices.ContainsFunc(c.signed, func(d string) bool { return c.aligned(d, record.DKIMAlignment) }):
		value = authres.ResultPass
	case c.temporary:
		value = authres.ResultTempError
	default:
		value = authres.ResultFail
	}
	c.results = append(c.results, &authres.DMARCResult{Value: value, From: hostOnly(c.from)})
}

// policy reads the record of the domain in From, or that of its organisation.
func (c *senderCheck) policy(ctx context.Context) (*dmarc.Record, error) {
	lookup := &dmarc.LookupOptions{LookupTXT: func(name string) ([]string, error) { return c.dns.LookupTXT(ctx, name) }}
	record, err := dmarc.LookupWithOptions(c.from, lookup)
	if org := mail.Organisation(c.from); errors.Is(err, dmarc.ErrNoPolicy) && org != c.from {
		return dmarc.LookupWithOptions(org, lookup)
	}
	return record, err
}

// aligned reports whether a domain that was checked speaks for the one in From.
func (c *senderCheck) aligned(domain string, mode dmarc.AlignmentMode) bool {
	return domain != "" && (domain == c.from || mode != dmarc.AlignmentStrict && mail.SameOrganisation(domain, c.from))
}

var notOfHost = regexp.MustCompile(`[^a-zA-Z0-9._-]`)

// hostOnly is a domain without what a sender could put in to end the field or to pass for a result.
func hostOnly(domain string) string {
	if len(domain) > 253 {
		return ""
	}
	return notOfHost.ReplaceAllString(domain, "")
}
