// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"time"

	"refdesk/cluster/lifetime"
	"refdesk/cmd/internal/config"
)

// reloadableKeys returns the keys, or their sections, whose new values a running node uses at once. The others wait for its next start.
func reloadableKeys() []string {
	return []string{
		"alarm", "backup", "clocks", "desk.name", "groups", "http.campus_limits", "http.campus_networks", "http.keep_page_titles",
		"http.metrics_networks", "http.sites", "http.trusted_proxies", "ldap", "limits.chats_per_minute", "limits.lines_burst",
		"limits.lines_per_second", "limits.sockets", "log.level", "mail.dkim_keys", "mail.from_name", "mail.imap", "mail.imap_folder",
		"mail.imap_password_file", "mail.imap_user", "mail.password_file", "mail.server", "mail.tls", "mail.user", "oidc", "tls",
		"xmpp.component.secret", "xmpp.component.secret_file", "xmpp.component.server",
	}
}

// file returns the configuration as it was last read. What waits for the next start is different in n.cfg, which never changes.
func (n *Node) file() config.Config { return *n.newest.Load() }

// The pauses after which a node tries again to store the settings of its file: without a majority the desk takes none, and some have to
// wait for a feature level.
const (
	settingsRetry = time.Minute
	levelRetry    = time.Second
)

// passwordEvery is the interval at which a node checks whether the password for a mail server has changed.
const passwordEvery = 2 * time.Second

// followConfiguration applies each configuration that is read while the node runs.
func (n *Node) followConfiguration(ctx context.Context) error {
	passwords := passwordsChanged(n.file().Mail)
	again := time.NewTimer(0)
	defer again.Stop()
	apply := func() {
		again.Stop()
		if pause := n.applySettings(ctx); pause > 0 {
			again.Reset(pause)
		}
	}
	take := func(cfg config.Config) (Reloaded, error) {
		r, err := n.reload(ctx, cfg)
		apply()
		if n.certificate != nil {
			if err := n.certificate.orders.tryAgain(ctx); err != nil {
				n.log.Warn("the certificate isn't ordered again yet", "err", err)
			}
		}
		return r, err
	}
	for {
		select {
		case <-again.C:
			apply()
		case q := <-n.reloads:
			r, err := take(q.cfg)
			q.done <- reloadAnswer{r, err}
		case <-lifetime.Tick(passwordEvery):
			last := passwordsChanged(n.file().Mail)
			if last.Equal(passwords) {
				continue
			}
			passwords = last
			if err := n.changeMail(ctx, n.file()); err != nil {
				n.log.Warn("the mail server's new password can't be read", "err", err)
			}
			apply()
		case <-ctx.Done():
			return nil
		}
	}
}
