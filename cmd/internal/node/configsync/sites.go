// SPDX-License-Identifier: Apache-2.0

package configsync

import (
	"context"
	"log/slog"
	"net/netip"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/web"
)

// Sites tracks the websites that may embed the widget. The list is desk-wide and editable on a
// staff page. Additions to and removals from http.sites in a node's file are applied to it.
type Sites struct {
	store         *replica.Store
	currentConfig func() config.Config
	log           *slog.Logger
	synced        atomic.Bool // the file's sites have been copied to the store
}

// NewSites returns the site list of a node that is starting.
func NewSites(store *replica.Store, current func() config.Config, log *slog.Logger) (*Sites, error) {
	applied, err := readApplied(filepath.Join(current().Desk.Dir, appliedFile))
	if err != nil {
		return nil, err
	}

	s := &Sites{store: store, currentConfig: current, log: log}
	_, synced := applied[sitesKey]
	s.synced.Store(synced)
	return s, nil
}

// Synced reports whether the sites in the file have been copied to the store.
func (s *Sites) Synced() bool { return s.synced.Load() }

// sitesKey is the key in appliedFile for the space-separated value of http.sites.
const sitesKey = "http.sites"

// sync stores the changes to http.sites since last, and returns the value to record.
func (s *Sites) sync(
	ctx context.Context, server *web.Server, last string, syncedBefore, joined bool,
) (value string, err error) {
	sites := cleanSites(s.currentConfig().HTTP.Sites)
	before := strings.Fields(last)
	value = strings.Join(sites, " ")
	change := &desk.ChangeSites{Add: without(sites, before), Remove: without(before, sites)}

	switch {
	case !syncedBefore && joined: // a joined node's file was generated from the stored list
	case len(change.Add)+len(change.Remove) > 0:
		if err := s.store.DoAsAdmin(ctx, change); err != nil {
			return last, err
		}
	}

	s.synced.Store(true)
	s.Update(server)
	return value, nil
}

// cleanSites normalizes, sorts and deduplicates sites.
func cleanSites(file []string) (out []string) {
	for _, s := range file {
		if site := desk.CleanSite(s); site != "" {
			out = append(out, site)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// without returns the elements of all that aren't in some.
func without(all, some []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(s string) bool { return slices.Contains(some, s) })
}

// List returns the stored sites, plus those in the file if they have not been synced yet.
func (s *Sites) List() ([]string, error) {
	sites, err := desk.Get(context.Background(), s.store, s.store.Actor(), desk.Reader.Sites)
	if !s.Synced() {
		sites = slices.Compact(slices.Sorted(slices.Values(slices.Concat(sites, cleanSites(s.currentConfig().HTTP.Sites)))))
	}
	return sites, err
}

// Update passes any change of the sites or campus networks to the web server.
func (s *Sites) Update(server *web.Server) {
	sites, err := s.List()
	c := s.WebConfig(s.currentConfig().HTTP, sites)
	unchanged := slices.Equal(sites, server.Sites()) && slices.Equal(c.CampusNetworks, server.CampusNetworks())
	if err != nil || unchanged {
		return
	}
	if err := server.Reconfigure(c); err != nil {
		s.log.Warn("the widget's list of allowed websites is invalid", "err", err)
	}
}

// ExportConfig returns the current configuration with the desk-wide sites, for use on another
// machine.
func (s *Sites) ExportConfig() (config.Config, error) {
	c := s.currentConfig()
	sites, err := s.List()
	c.HTTP.Sites = sites
	return c, err
}

// WebConfig returns the reloadable part of the HTTP server's configuration, with the given sites
// and the stored campus networks.
func (s *Sites) WebConfig(h config.HTTP, sites []string) web.Config {
	c := WebConfig(h)
	c.Sites = sites
	// On a read error, only the file's networks apply until the next Update.
	campus, _ := desk.Get(context.Background(), s.store, s.store.Actor(), func(r desk.Reader) string {
		return r.Setting(desk.CampusSetting)
	})
	c.CampusNetworks = append(c.CampusNetworks, Prefixes(strings.Fields(campus))...)
	return c
}

// WebConfig returns the reloadable part of the HTTP server's configuration, from the file alone.
func WebConfig(h config.HTTP) web.Config {
	return web.Config{
		Sites:          h.Sites,
		TrustedProxies: Prefixes(h.TrustedProxies),
		CampusNetworks: Prefixes(h.CampusNetworks),
		CampusLimits:   h.CampusLimits,
		MetricsFrom:    append(Prefixes(h.MetricsFrom), netip.MustParsePrefix("127.0.0.0/8"), netip.MustParsePrefix("::1/128")),
	}
}

// Prefixes parses IP addresses and CIDR ranges that have already been validated.
func Prefixes(list []string) []netip.Prefix {
	var out []netip.Prefix
	for _, s := range list {
		if p, err := netip.ParsePrefix(s); err == nil {
			out = append(out, p.Masked())
		} else if a, err := netip.ParseAddr(s); err == nil {
			out = append(out, netip.PrefixFrom(a, a.BitLen()))
		}
	}

	return out
}
