// SPDX-License-Identifier: Apache-2.0

package demo

import "refdesk/cluster/desk"

// addSampleLinkProxy gives the desk an EZproxy or, in a consortium, gives each library its own.
func addSampleLinkProxy(s *seeder) error {
	var libraries []desk.Library
	s.call("libraries", "library list", nil, &libraries)
	if len(libraries) == 0 {
		libraries = []desk.Library{{}}
	}

	for _, l := range libraries {
		prefix := "https://proxy.willowmere.example/login?qurl="
		if l.ID != "" && l.ID != homeID {
			prefix = "https://go.openathens.net/redirector/" + l.ID + ".example?url="
		}

		proxy := desk.LinkProxy{Prefix: prefix, Domains: []string{"jstor.org", "sciencedirect.com", "doi.org"}}
		s.call("off-campus links", "sample proxy", desk.SetLinkProxy{Library: l.ID, Proxy: proxy}, nil)
	}
	return s.err
}
