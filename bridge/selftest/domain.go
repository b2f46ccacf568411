// SPDX-License-Identifier: Apache-2.0

package selftest

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
)

// Limits for DNS lookups.
const (
	dnsTimeout    = 20 * time.Second
	maxSPFLookups = 10 // of one SPF record (RFC 7208 §4.6.4)
)

// lookupTXT returns the TXT records with a prefix. A missing name is not an error.
func lookupTXT(ctx context.Context, dns Resolver, name, prefix string) ([]string, error) {
	all, err := dns.LookupTXT(ctx, name)
	if missing, ok := errors.AsType[*net.DNSError](err); ok && missing.IsNotFound {
		return nil, nil
	}
	return slices.DeleteFunc(all, func(s string) bool { return !strings.EqualFold(s[:min(len(s), len(prefix))], prefix) }), err
}

// domainAdvice checks the SPF, DKIM and DMARC setup of the sender's domain. m is the received test
// message, or nil.
func domainAdvice(ctx context.Context, a Account, m *mail.Message) []string {
	d := domain(a.Address)
	if a.DNS == nil || !strings.Contains(d, ".") { // a bare host name, such as localhost
		return nil
	}

	ctx, done := context.WithTimeout(ctx, dnsTimeout)
	defer done()

	var out []string
	advise := func(format string, args ...any) { out = append(out, fmt.Sprintf(format, args...)) }
	spf, err := lookupTXT(ctx, a.DNS, d, "v=spf1")
	if err != nil {
		return []string{fmt.Sprintf("The records of %s could not be looked up, so nothing is known of its SPF, DKIM and DMARC. Test again later.", d)}
	}

	server := spfNames[a.Provider]
	switch {
	case len(spf) == 0:
		advise("%s has no SPF record, so other servers can't tell which servers may send its mail. Ask your DNS administrator to add one%s.", d, includeHint(server))
	case len(spf) > 1:
		advise("%s has %d SPF records, so other servers ignore them all. Ask your DNS administrator to merge them.", d, len(spf))
	case server != "":
		lookups := 0
		if !includes(ctx, a.DNS, spf[0], server, &lookups) {
			advise("The SPF record of %s doesn't name the provider that sends this email. Ask your DNS administrator to add include:%s.", d, server)
		}
	}

	signed, signer := signature(m, d)
	switch {
	case signed || m == nil:
	case signer != "":
		advise("Emails are signed (DKIM) for %s, not for %s. Ask the mail administrators to sign them for %s.", signer, d, d)
	default:
		advise("The test email has no DKIM signature. Some servers sign only what leaves the organisation: ask the mail administrators whether mail from %s is signed.", d)
	}

	policy, err := dmarcPolicy(ctx, a.DNS, d)
	switch {
	case err != nil:
	case policy == "":
		advise("%s has no DMARC record. Large providers require one: ask your DNS administrator to start with v=DMARC1; p=none at _dmarc.%s.", d, d)
	case policy != "none" && len(spf) != 1 && !signed:
		advise("%s asks other servers to %s mail that fails both SPF and DKIM, which may include this desk's. Fix that first.", d, policy)
	}

	return out
}

func includeHint(server string) string {
	if server == "" {
		return ""
	}
	return " with include:" + server
}

// spfNames maps providers to their SPF include domains.
var spfNames = map[string]string{desk.ProviderMicrosoft: "spf.protection.outlook.com", desk.ProviderGoogle: "_spf.google.com"}

// includes reports whether an SPF record reaches name through include or redirect.
func includes(ctx context.Context, dns Resolver, record, name string, lookups *int) bool {
	for word := range strings.FieldsSeq(strings.ToLower(record)) {
		to, ok := strings.CutPrefix(strings.TrimLeft(word, "+?~"), "include:")
		if !ok {
			to, ok = strings.CutPrefix(word, "redirect=")
			if !ok {
				continue
			}
		}

		if to == name {
			return true
		}

		*lookups++
		if *lookups > maxSPFLookups {
			return false
		}

		next, err := lookupTXT(ctx, dns, to, "v=spf1")
		if err == nil && len(next) == 1 && includes(ctx, dns, next[0], name, lookups) {
			return true
		}
	}
	return false
}

// signature reports whether m has a DKIM signature for domain d. If not, it returns any other
// signer.
func signature(m *mail.Message, d string) (signed bool, signer string) {
	if m == nil {
		return false, ""
	}

	for _, v := range m.Header.All("DKIM-Signature") {
		for tag := range strings.SplitSeq(v, ";") {
			name, value, _ := strings.Cut(strings.Join(strings.Fields(tag), ""), "=")
			if name != "d" {
				continue
			}
			if mimeparse.SameOrganisation(value, d) {
				return true, ""
			}
			signer = strings.ToLower(value)
		}
	}

	return false, signer
}

// dmarcPolicy returns a domain's policy ("none", "quarantine" or "reject"), or "" if it has no
// record.
func dmarcPolicy(ctx context.Context, dns Resolver, d string) (string, error) {
	for _, name := range []string{d, mimeparse.Organisation(d)} {
		found, err := lookupTXT(ctx, dns, "_dmarc."+name, "v=DMARC1")
		if err != nil {
			return "", err
		}
		if len(found) != 1 {
			continue
		}

		for tag := range strings.SplitSeq(found[0], ";") {
			if p, ok := strings.CutPrefix(strings.ToLower(strings.Join(strings.Fields(tag), "")), "p="); ok {
				return p, nil
			}
		}
		return "none", nil
	}
	return "", nil
}
