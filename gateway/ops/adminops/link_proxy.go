// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"context"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/offcampus"
	"refdesk/gateway/wording"
)

// SetLinkProxy stores a library's proxy prefix and its licensed domains, which are typed one per line.
// Leaving both empty removes the proxy. library is as in desk.SetLinkProxy.
func (m Manager) SetLinkProxy(ctx context.Context, library, prefix, domains string) error {
	parsed, badLine := offcampus.ParseDomains(domains)
	p := desk.LinkProxy{Prefix: offcampus.ParsePrefix(prefix), Domains: parsed}

	switch {
	case strings.TrimSpace(prefix+domains) == "":
	case p.Prefix == "":
		return invalid("prefix", "Enter a prefix like https://proxy.library.example/login?url= or "+
			"https://go.openathens.net/redirector/library.example?url= with nothing after it.")
	case badLine != 0:
		return invalid("domains", fmt.Sprintf("Line %d is not a domain. Enter one per line, such as jstor.org.", badLine))
	case len(p.Domains) == 0:
		return invalid("domains", "Enter at least one domain, such as jstor.org.")
	case len(p.Domains) > desk.MaxLicensedDomains:
		return invalid("domains", "Enter at most "+wording.Number(desk.MaxLicensedDomains)+" domains.")
	}
	return m.commit(ctx, &desk.SetLinkProxy{Library: library, Proxy: p}, nil)
}
