// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// AuthResult is one method of an Authentication-Results field (RFC 8601 §2.2).
type AuthResult struct {
	Method string            // spf, dkim, dmarc, …; lower case
	Result string            // pass, fail, none, temperror, …; lower case
	Props  map[string]string // "header.d" and such, lower-case keys
}

// AuthResults is a parsed Authentication-Results field.
type AuthResults struct {
	ServID  string // authserv-id; Microsoft 365 may omit it
	Results []AuthResult
}

const maxResults = 50

// ParseAuthResults parses a field value. It also accepts Microsoft 365's form, which has no
// authserv-id, and ARC-Authentication-Results, which starts with an instance number (RFC 8617
// §4.1.1).
func ParseAuthResults(s string) AuthResults {
	var a AuthResults
	pieces := resultPieces(s)
	if len(pieces[0]) == 1 && pieces[0][0].key == "i" && len(pieces) > 1 {
		pieces = pieces[1:]
	}

	if first := pieces[0]; len(first) > 0 && !first[0].isPair {
		a.ServID = strings.ToLower(first[0].value)
		pieces[0] = first[1:]
		if len(first) > 1 && !first[1].isPair && strings.Trim(first[1].value, "0123456789") == "" { // the version
			pieces[0] = first[2:]
		}
	}

	for _, p := range pieces {
		if r, ok := parseResult(p); ok && len(a.Results) < maxResults {
			a.Results = append(a.Results, r)
		}
	}
	return a
}

// parseResult reads "dkim=pass header.d=example.org header.i=@example.org".
func parseResult(words []resultWord) (AuthResult, bool) {
	if len(words) == 0 || !words[0].isPair {
		return AuthResult{}, false
	}

	method, _, _ := strings.Cut(words[0].key, "/")
	r := AuthResult{
		Method: strings.ToLower(method),
		Result: strings.ToLower(strings.TrimRight(words[0].value, ",")),
		Props:  map[string]string{},
	}

	for _, w := range words[1:] {
		if _, have := r.Props[strings.ToLower(w.key)]; w.key != "" && !have {
			r.Props[strings.ToLower(w.key)] = strings.TrimRight(w.value, ",")
		}
	}
	return r, r.Method != "" && r.Result != ""
}

// resultWord is a bare word or a key=value pair.
type resultWord struct {
	key, value string
	isPair     bool
}

// resultPieces splits a field value at semicolons, and each piece into words. It returns at least
// one piece. Quoted strings stay within a word, and comments are dropped (RFC 5322 §3.2.2, §3.2.4).
// Both can hold sender-controlled text, so an unterminated one consumes the rest of the field
// rather than yielding forged results.
func resultPieces(s string) [][]resultWord {
	pieces := [][]resultWord{nil}
	var word resultWord
	var text strings.Builder
	begun := false

	end := func() {
		if begun || word.isPair {
			word.value = text.String()
			pieces[len(pieces)-1] = append(pieces[len(pieces)-1], word)
		}
		word = resultWord{}
		begun = false
		text.Reset()
	}

	for i := 0; i < len(s); i++ {
		switch c := s[i]; c {
		case '"':
			quoted, rest := unquote(s[i+1:])
			text.WriteString(quoted)
			begun = true
			i = len(s) - len(rest) - 1
		case '(':
			for depth := 1; depth > 0 && i+1 < len(s); {
				i++
				switch s[i] {
				case '\\':
					i++
				case '(':
					depth++
				case ')':
					depth--
				}
			}
		case ';':
			end()
			pieces = append(pieces, nil)
		case ' ', '\t', '\r', '\n':
			if !word.isPair || begun { // whitespace may follow "="
				end()
			}
		case '=':
			last := pieces[len(pieces)-1]
			switch {
			case word.isPair:
				text.WriteByte(c) // addresses can contain "="
				begun = true
			case !begun && len(last) > 0 && !last[len(last)-1].isPair: // whitespace may precede "="
				word = resultWord{key: last[len(last)-1].value, isPair: true}
				pieces[len(pieces)-1] = last[:len(last)-1]
			default:
				word = resultWord{key: text.String(), isPair: true}
				begun = false
				text.Reset()
			}
		default:
			text.WriteByte(c)
			begun = true
		}
	}

	end()
	return pieces
}

// AuthTrust selects which Authentication-Results fields to trust. An account's self-test determines
// it.
type AuthTrust struct {
	ServIDs   []string // authserv-ids of our provider
	Hosts     []string // domains of the provider's servers, for Received … by
	Microsoft bool     // trust Microsoft 365's hosts, and fields without an authserv-id
	Internal  bool     // with Microsoft: trust senders who signed in to a mailbox of the same tenant
}

var (
	receivedBy = lazyregexp.New(`(?i)\bby\s+([a-z0-9._-]+)`)
	// Captures the client's HELO name and, if present, its reverse DNS name.
	receivedFrom = lazyregexp.New(`(?i)^\s*from\s+(\S+)(\s+\((unknown\b|[a-z0-9_-]+(\.[a-z0-9_-]+)*\.[a-z][a-z0-9-]*))?`)
	receivedIP   = lazyregexp.New(`(?i)[\[(](IPv6:)?([0-9a-f:.]{3,45})[\])]`)
)

// Authenticate evaluates the sender using our provider's Authentication-Results. If there are none,
// a failure in an untrusted field still counts: a forger would not add one, and a false positive
// only costs a manual check.
func Authenticate(m *Message, trust AuthTrust) desk.AuthState {
	if SentWithinTenant(m, trust) {
		return desk.AuthPass
	}

	overruled := false
	state := m.trustedResult(trust, func(a AuthResults, from string) desk.AuthState {
		result := a.evaluate(from)
		failed := result == desk.AuthFail || result == desk.AuthTemp
		if failed && trust.Microsoft && a.compositePass() {
			overruled = true
			return desk.AuthNone
		}
		return result
	})

	switch {
	case overruled && state == desk.AuthNone:
		return desk.AuthUnknown
	case state != desk.AuthUnknown:
		return state
	}

	_, domain := m.FromAddress().Split()
	for _, v := range m.Header.All("Authentication-Results") {
		if ParseAuthResults(v).evaluate(domain) == desk.AuthFail {
			return desk.AuthFail
		}
	}
	return desk.AuthUnknown
}

// DMARCPassed reports whether our provider recorded a DMARC pass. A DKIM pass alone is not enough.
func DMARCPassed(m *Message, trust AuthTrust) bool {
	return m.trustedResult(trust, func(a AuthResults, from string) desk.AuthState {
		a.Results = slices.DeleteFunc(slices.Clone(a.Results), func(r AuthResult) bool { return r.Method != "dmarc" })
		return a.evaluate(from)
	}) == desk.AuthPass
}

// trustedResult evaluates our provider's Authentication-Results for the From domain.
//
// Servers prepend fields, so only those above the provider's Received field count, and the topmost
// decide. Anything lower may be forged (RFC 8601 §5), including Received fields that name the
// provider. Google puts its Authentication-Results below its Received field, but repeats them above
// it as ARC-Authentication-Results.
func (m *Message) trustedResult(trust AuthTrust, evaluate func(a AuthResults, from string) desk.AuthState) desk.AuthState {
	if len(ParseAddressList(m.Header.All("From"))) != 1 {
		return desk.AuthFail // DMARC is undefined here, which forgers exploit (RFC 7489 §6.6.1)
	}
	_, domain := m.FromAddress().Split()
	if domain == "" {
		return desk.AuthNone
	}

	state := desk.AuthUnknown
	bestGuess := false
	for _, f := range m.Header {
		switch name := strings.ToLower(f.Name); name {
		case "received":
			hop := trust.hop(f.Value)
			inTenant := hop == hopTenant || hop == hopSubmission

			switch {
			case hop == hopUntrusted:
				return desk.AuthUnknown
			case state == desk.AuthNone && (inTenant || bestGuess):
				// Microsoft writes dmarc=none within a tenant, and bestguesspass for an aligned
				// sender without a DMARC record. Neither is worse than no check at all.
				return desk.AuthUnknown
			case state != desk.AuthUnknown, hop == hopExternal, hop == hopSubmission:
				return state
			}
		case "authentication-results", "arc-authentication-results":
			a := ParseAuthResults(f.Value)
			if trust.accepts(name, a.ServID) {
				state = worse(state, evaluate(a, domain))
				bestGuess = bestGuess || a.bestGuess(domain)
			}
		}
	}
	return desk.AuthUnknown
}

// hop is the kind of transfer that a Received field records.
type hop uint8

const (
	hopUntrusted  hop = iota // the provider did not write the field
	hopExternal              // the message reached the provider; fields below may be forged
	hopInternal              // between the provider's servers
	hopTenant                // between servers of Microsoft 365, within the tenant
	hopSubmission            // a mailbox of the tenant sent the message; fields below may be forged
)

// hop classifies a Received field.
func (t AuthTrust) hop(received string) hop {
	by := receivedBy().FindStringSubmatch(received)

	switch {
	case by == nil:
		return hopUntrusted
	case t.Microsoft && inDomains(by[1], microsoftHosts):
		return microsoftHop(received, by[1])
	case !inDomains(by[1], t.Hosts):
		return hopUntrusted
	case t.sentWithin(received):
		return hopInternal
	}
	return hopExternal
}

// accepts reports whether the provider writes fields with this lower-case name and authserv-id.
func (t AuthTrust) accepts(field, servID string) bool {
	if t.Microsoft && (servID == "" || servID == MicrosoftServID) {
		return field == "authentication-results" // it also writes ARC results for outgoing mail
	}
	return servID != "" && slices.ContainsFunc(t.ServIDs, func(id string) bool { return strings.EqualFold(id, servID) })
}

// bestGuess reports whether DMARC would have passed if the domain in From had a record.
func (a AuthResults) bestGuess(from string) bool {
	return slices.ContainsFunc(a.Results, func(r AuthResult) bool {
		return r.Method == "dmarc" && r.Result == "bestguesspass" && domainAligned(r.Props["header.from"], from)
	})
}

// sentWithin reports whether a Received field records a hop between the provider's own servers.
func (t AuthTrust) sentWithin(received string) bool {
	from := receivedFrom().FindStringSubmatch(received)
	if from == nil {
		return true // local delivery
	}

	other, _, _ := strings.Cut(received, " by ")
	if ip := receivedIP().FindStringSubmatch(other); ip != nil {
		if a, err := netip.ParseAddr(ip[2]); err == nil && (a.IsLoopback() || a.IsPrivate()) {
			return true
		}
	}
	return inDomains(cmp.Or(from[3], from[1]), t.Hosts)
}

func inDomains(host string, domains []string) bool {
	host = strings.ToLower(strings.TrimSuffix(host, "."))
	return slices.ContainsFunc(domains, func(d string) bool {
		d = strings.ToLower(strings.Trim(d, "."))
		return d != "" && (host == d || strings.HasSuffix(host, "."+d))
	})
}

// worse combines two trusted results. A failure always wins.
func worse(a, b desk.AuthState) desk.AuthState {
	rank := map[desk.AuthState]int{
		desk.AuthUnknown: 0, desk.AuthNone: 1, desk.AuthPass: 2, desk.AuthTemp: 3, desk.AuthFail: 4,
	}
	if rank[b] > rank[a] {
		return b
	}
	return a
}

// evaluate reduces the results to one state for the From domain.
func (a AuthResults) evaluate(from string) desk.AuthState {
	var aligned, none, brokenRecord bool
	state := desk.AuthNone
	for _, r := range a.Results {
		switch r.Method {
		case "dmarc":
			if h := r.Props["header.from"]; h != "" && !domainAligned(h, from) {
				continue // for another domain
			}
			switch r.Result {
			case "pass":
				state = worse(state, desk.AuthPass)
			case "permerror":
				brokenRecord = true
			case "fail":
				state = worse(state, desk.AuthFail)
			case "temperror":
				state = worse(state, desk.AuthTemp)
			default:
				none = true
			}
		case "dkim":
			d := r.Props["header.d"]
			if d == "" {
				_, d, _ = strings.Cut(r.Props["header.i"], "@")
			}
			aligned = aligned || (r.Result == "pass" && d != "" && domainAligned(d, from))
		}
	}

	switch {
	case brokenRecord && !aligned:
		return desk.AuthFail
	case state == desk.AuthPass && none:
		return desk.AuthNone // conflicting DMARC results: one was injected
	case state == desk.AuthNone && aligned:
		return desk.AuthPass
	}

	return state
}

// domainAligned reports whether from equals signer or is a subdomain in the same organisation: a
// signature by example.org covers mail.example.org.
func domainAligned(signer, from string) bool {
	signer = signer[strings.LastIndexByte(signer, '@')+1:]
	signer = strings.ToLower(asciiDomain(strings.Trim(signer, ".")))
	from = strings.ToLower(asciiDomain(strings.Trim(from, ".")))
	return signer == from || (strings.HasSuffix(from, "."+signer) && sameSite(signer, from))
}
