// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// linkProxySetting, followed by a library's ID, names the setting that holds its LinkProxy: the prefix and
// then the domains, separated by spaces.
const linkProxySetting = "links.proxy."

// MaxLicensedDomains limits LinkProxy.Domains.
const MaxLicensedDomains = 2000

// maxDomainLen is the size limit of a domain name in bytes.
const maxDomainLen = 253

// LinkProxy is the proxy through which a library's patrons open licensed resources from home. Package
// offcampus normalises and applies it. The zero value means that there is none.
type LinkProxy struct {
	Prefix  string   // a URL to which the percent-encoded target is appended
	Domains []string // each covers its subdomains
}

// SetLinkProxy replaces a library's proxy. The zero Proxy removes it.
type SetLinkProxy struct {
	Library string // "" = the departments outside any library
	Proxy   LinkProxy
}

func (x *SetLinkProxy) apply(s *state) (Result, error) {
	p := x.Proxy
	invalidDomain := func(d string) bool {
		return d == "" || len(d) > maxDomainLen || !onlyOf(d, lowerLetters+digitsOnly+".-")
	}
	validPrefix := validPartnerURL(p.Prefix) && len(strings.Fields(p.Prefix)) == 1
	removes := p.Prefix == "" && len(p.Domains) == 0

	switch {
	case x.Library != "" && (!validName(x.Library) || get[Library](s, libraryKey(x.Library)) == nil):
		return Result{}, refuseField(NotFound, FieldLibrary)
	case !removes && !validPrefix, len(p.Domains) > MaxLicensedDomains, slices.ContainsFunc(p.Domains, invalidDomain):
		return Result{}, refuseField(Invalid, FieldSetting)
	}

	name := linkProxySetting + x.Library
	s.putSetting(name, strings.Join(append([]string{p.Prefix}, p.Domains...), " "))
	s.auditChange("setting " + name)
	return s.emit(Event{Kind: SettingChanged, Value: name}), nil
}

// LinkProxy returns the proxy of a library, or for "" that of the departments outside any library.
func (r Reader) LinkProxy(library string) LinkProxy {
	prefix, domains, _ := strings.Cut(r.Setting(linkProxySetting+library), " ")
	return LinkProxy{Prefix: prefix, Domains: strings.Fields(domains)}
}

// DepartmentLinkProxy returns the proxy for a department's patrons. A library's patrons never get
// another one, at which they could not sign in.
func (r Reader) DepartmentLinkProxy(department string) LinkProxy {
	if l := libraryOf(r.src, department); l != nil {
		return r.LinkProxy(l.ID)
	}
	return r.LinkProxy("")
}

// PatronLinkProxy returns the proxy for the patron of a chat or ticket. There is none if the actor may
// not read it, or for a forward, which no patron gets.
func (r Reader) PatronLinkProxy(number uint64) LinkProxy {
	department := r.departmentOf(number)
	if department == "" || loadOr(r.src, &Ticket{Number: number}).Parent != 0 {
		return LinkProxy{}
	}
	return r.DepartmentLinkProxy(department)
}
