// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"net/url"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// allowedURLParams returns the query parameters to keep in referring page URLs.
func (s *Service) allowedURLParams(ctx context.Context) ([]string, error) {
	return desk.Get(ctx, s.store, desk.Actor{}, func(rd desk.Reader) []string {
		return strings.Fields(rd.Setting(desk.ParametersSetting))
	})
}

// sanitizePageURL reduces a page's URL to origin, path and the parameters that an admin has named. The
// rest may contain personal data.
func sanitizePageURL(s string, parameters []string) string {
	u, ok := web.ParseURL(cleanLine(s))
	if !ok {
		return ""
	}

	bare := url.URL{Scheme: u.Scheme, Host: u.Host, Path: u.Path}
	kept := url.Values{}
	query := u.Query()
	for _, name := range parameters {
		if value := query.Get(name); value != "" {
			kept.Set(name, value)
		}
	}

	bare.RawQuery = kept.Encode()
	s = bare.String()
	if len(s) > 1000 {
		return bare.Scheme + "://" + bare.Host
	}
	return s
}
