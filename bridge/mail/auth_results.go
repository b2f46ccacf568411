// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// AuthResult is one method of an Authentication-Results field (RFC 8601 §2.2).
type AuthResult struct {
	Method string            // spf, dkim, dmarc, …; lower case
	Result string            // pass, fail, none, temperror, …; lower case
	Props  map[string]string // "header.d" and such, lower-case keys
}

// AuthResults is a whole field.
type AuthResults struct {
	ServID  string // who says so; "" in Microsoft 365's form
	Results []AuthResult
}

const mostResults = 50

// ParseAuthResults reads a field's value. It takes Microsoft 365's form too, which begins with the first result in place of
// the server's name, and that of ARC-Authentication-Results, which begins with a number (RFC 8617 §4.1.1).
func ParseAuthResults(s string) AuthResults {
	var a AuthResults
	pieces := resultPieces(s)
	if len(pieces[0]) == 1 && pieces[0][0].key == "i" && len(pieces) > 1 {
		pieces = pieces[1:]
	}
	if first := pieces[0]; len(first) > 0 && !first[0].signed {
		a.ServID = strings.ToLower(first[0].value)
		pieces[0] = first[1:]
		if len(first) > 1 && !first[1].signed && strings.Trim(first[1].value, "0123456789") == "" { // the version
			pieces[0] = first[2:]
		}
	}
	for _, p := range pieces {
		if r, ok := parseResult(p); ok && len(a.Results) < mostResults {
			a.Results = append(a.Results, r)
		}
	}
	return a
}

// parseResult reads "dkim=pass header.d=example.org header.i=@example.org".
func parseResult(words []resultWord) (AuthResult, bool) {
	if len(words) == 0 || !words[0].signed {
		return AuthResult{}, false
	}
	method, _, _ := strings.Cut(words[0].key, "/")
	r := AuthResult{Method: strings.ToLower(method), Result: strings.ToLower(strings.TrimRight(words[0].value, ",")), Props: map[string]string{}}
	for _, w := range words[1:] {
		if _, have := r.Props[strings.ToLower(w.key)]; w.key != "" && !have {
			r.Props[strings.ToLower(w.key)] = strings.TrimRight(w.value, ",")
		}
	}
	return r, r.Method != "" && r.Result != ""
}

// resultWord is a word of a field, or two with an = between them.
type resultWord struct {
	key, value string
	signed     bool
}

// resultPieces splits a field's value at the semicolons, and each piece into words; there is always one piece. What stands in quotes is part of
// a word, whatever it is, and comments are left out. Both may hold anything that a sender likes, so one that never ends takes the rest with it:
// nothing in it may pass for a result (RFC 5322 §3.2.2 and §3.2.4).
func resultPieces(s string) [][]resultWord {
	pieces := [][]resultWord{nil}
	var word resultWord
	var text strings.Builder
	begun := false
	end := func() {
		if begun || word.signed {
			word.value = text.String()
			pieces[len(pieces)-1] = append(pieces[len(pieces)-1], word)
		}
		word, begun = resultWord{}, false
		text.Reset()
	}
	for i := 0; i < len(s); i++ {
		switch c := s[i]; c {
		case '"':
			quoted, rest := unquote(s[i+1:])
			text.WriteString(quoted)
			begun, i = true, len(s)-len(rest)-1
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
			if !word.signed || begun { // a value may stand apart from its sign
				end()
			}
		case '=':
			last := pieces[len(pieces)-1]
			switch {
			case word.signed:
				text.WriteByte(c) // addresses have them
				begun = true
			case !begun && len(last) > 0 && !last[len(last)-1].signed: // … and so may the sign
				word = resultWord{key: last[len(last)-1].value, signed: true}
				pieces[len(pieces)-1] = last[:len(last)-1]
			default:
				word, begun = resultWord{key: text.String(), signed: true}, false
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

// AuthTrust says whose word counts; it is learnt at set-up from a mail to ourselves.
type AuthTrust struct {
	ServIDs   []string // authserv-ids of our provider
	Hosts     []string // domains of the provider's servers, for Received … by
	Microsoft bool     // the provider is Microsoft 365: its servers count, and so do fields without an id
}

var (
	receivedBy = pattern(`(?i)\bby\s+([a-z0-9._-]+)`)
	// The name that the other server gave itself, and the one that it has in the DNS, if any.
	receivedFrom = pattern(`(?i)^\s*from\s+(\S+)(\s+\((unknown\b|[a-z0-9_-]+(\.[a-z0-9_-]+)*\.[a-z][a-z0-9-]*))?`)
	receivedIP   = pattern(`(?i)[\[(](IPv6:)?([0-9a-f:.]{3,45})[\])]`)
)

// Authenticate judges the sender by the fields that our own provider wrote. If it has written none, or isn't known, a failure that
// anybody names counts all the same: no forger writes one, and who believes it too often only looks twice.
func Authenticate(m *Message, trust AuthTrust) desk.AuthState {
	state := m.trusted(trust, AuthResults.judge)
	if state != desk.AuthUnknown {
		return state
	}
	_, domain := m.FromAddress().split()
	for _, v := range m.Header.All("Authentication-Results") {
		if ParseAuthResults(v).judge(domain) == desk.AuthFail {
			return desk.AuthFail
		}
	}
	return desk.AuthUnknown
}

// DMARCPassed reports whether our own provider says that DMARC passed for the sender. A signature alone is not enough.
func DMARCPassed(m *Message, trust AuthTrust) bool {
	return m.trusted(trust, func(a AuthResults, from string) desk.AuthState {
		a.Results = slices.DeleteFunc(slices.Clone(a.Results), func(r AuthResult) bool { return r.Method != "dmarc" })
		return a.judge(from)
	}) == desk.AuthPass
}

// trusted is what our provider's fields say, each judged for the domain in From.
//
// Fields are put on top of a mail. So only those count that stand above the line by which one of the provider's servers took the mail, and the
// first of them settle it: whatever stands below may have been written by the sender (RFC 8601 §5), Received lines in the provider's name
// included. Google writes its own field below that line, and the same results above it, as ARC-Authentication-Results.
func (m *Message) trusted(trust AuthTrust, judge func(a AuthResults, from string) desk.AuthState) desk.AuthState {
	if len(addresses(m.Header.All("From"))) != 1 {
		return desk.AuthFail // DMARC has no answer for several senders; forgers do (RFC 7489 §6.6.1)
	}
	_, domain := m.FromAddress().split()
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
				state = worse(state, judge(a, domain))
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
	case t.Microsoft && within(by[1], microsoftHosts):
		return microsoftHop(received, by[1])
	case !within(by[1], t.Hosts):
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
		return r.Method == "dmarc" && r.Result == "bestguesspass" && sameDomain(r.Props["header.from"], from)
	})
}

// sentWithin reports whether a Received line tells of a mail that went from one of the provider's servers to another.
func (t AuthTrust) sentWithin(received string) bool {
	from := receivedFrom().FindStringSubmatch(received)
	if from == nil {
		return true // handed on within one server
	}
	other, _, _ := strings.Cut(received, " by ")
	if ip := receivedIP().FindStringSubmatch(other); ip != nil {
		if a, err := netip.ParseAddr(ip[2]); err == nil && (a.IsLoopback() || a.IsPrivate()) {
			return true
		}
	}
	return within(cmp.Or(from[3], from[1]), t.Hosts)
}

func within(host string, domains []string) bool {
	host = strings.ToLower(strings.TrimSuffix(host, "."))
	return slices.ContainsFunc(domains, func(d string) bool {
		d = strings.ToLower(strings.Trim(d, "."))
		return d != "" && (host == d || strings.HasSuffix(host, "."+d))
	})
}

// worse joins the words of several trusted servers: a failure is never outvoted.
func worse(a, b desk.AuthState) desk.AuthState {
	rank := map[desk.AuthState]int{desk.AuthUnknown: 0, desk.AuthNone: 1, desk.AuthPass: 2, desk.AuthTemp: 3, desk.AuthFail: 4}
	if rank[b] > rank[a] {
		return b
	}
	return a
}

// judge weighs the results for the domain in From.
func (a AuthResults) judge(from string) desk.AuthState {
	var aligned, none, brokenRecord bool
	state := desk.AuthNone
	for _, r := range a.Results {
		switch r.Method {
		case "dmarc":
			if h := r.Props["header.from"]; h != "" && !sameDomain(h, from) {
				continue // about another mail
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
			aligned = aligned || r.Result == "pass" && d != "" && sameDomain(d, from)
		}
	}
	switch {
	case brokenRecord && !aligned:
		return desk.AuthFail
	case state == desk.AuthPass && none:
		return desk.AuthNone // a server says one thing about a mail; the other was smuggled in
	case state == desk.AuthNone && aligned:
		return desk.AuthPass
	}
	return state
}

// sameDomain is strict alignment, and the relaxed one downwards: a signature of example.org speaks for mail.example.org.
func sameDomain(signer, from string) bool {
	signer = signer[strings.LastIndexByte(signer, '@')+1:]
	signer = strings.ToLower(asciiDomain(strings.Trim(signer, ".")))
	from = strings.ToLower(asciiDomain(strings.Trim(from, ".")))
	return signer == from || strings.HasSuffix(from, "."+signer) && sameSite(signer, from)
}
