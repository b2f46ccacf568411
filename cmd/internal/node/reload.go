// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/mailadapter"
	"refdesk/cmd/internal/node/message"
)

// reloadableKeys returns the keys and sections that take effect without a restart.
func reloadableKeys() []string {
	return []string{
		"alarm", "backup", "clocks", "desk.name", "groups",
		"http.campus_limits", "http.campus_networks", "http.keep_page_titles",
		"http.metrics_networks", "http.sites", "http.trusted_proxies", "ldap",
		"limits.chats_per_minute", "limits.lines_burst", "limits.lines_per_second", "limits.sockets",
		"log.level", "mail.dkim_keys", "mail.from_name", "mail.imap", "mail.imap_folder",
		"mail.imap_password_file", "mail.imap_user", "mail.password_file", "mail.server",
		"mail.tls", "mail.user", "oidc", "tls",
		"xmpp.component.secret", "xmpp.component.secret_file", "xmpp.component.server",
	}
}

// currentConfig returns the configuration as of the last reload. In contrast, n.cfg never changes.
func (n *Node) currentConfig() config.Config { return *n.latestConfig.Load() }

// currentUnknownKeys returns the ignored keys as of the last reload.
func (n *Node) currentUnknownKeys() config.Problems { return *n.unknownKeys.Load() }

// passwordPollInterval is how often the mail password files are checked for changes.
const passwordPollInterval = 2 * time.Second

// reloadLoop applies reloaded configurations and changed mail passwords until ctx is done.
func (n *Node) reloadLoop(ctx context.Context) error {
	passwords := mailadapter.PasswordsModTime(n.currentConfig().Mail)
	retry := time.NewTimer(0)
	defer retry.Stop()

	apply := func() {
		retry.Stop()
		if pause := n.syncer.Sync(ctx); pause > 0 {
			retry.Reset(pause)
		}
	}

	reload := func(cfg config.Config) (adminapi.Reloaded, error) {
		r, err := n.reload(ctx, cfg)
		apply()
		if n.certs != nil {
			if err := n.certs.RetryOrder(ctx); err != nil {
				n.log.Warn("failed to retry the certificate order", "err", err)
			}
		}
		return r, err
	}

	for {
		select {
		case <-retry.C:
			apply()
		case q := <-n.reloads:
			r, err := reload(q.cfg)
			q.done <- reloadResult{r, err}
		case <-lifetime.Tick(passwordPollInterval):
			last := mailadapter.PasswordsModTime(n.currentConfig().Mail)
			if last.Equal(passwords) {
				continue
			}

			passwords = last
			if err := n.reloadMail(ctx, n.currentConfig()); err != nil {
				n.log.Warn("the mail server's new password can't be read", "err", err)
			}
			apply()
		case <-ctx.Done():
			return nil
		}
	}
}

// reloadRequest asks reloadLoop to apply a configuration. done must be buffered.
type reloadRequest struct {
	cfg  config.Config
	done chan reloadResult
}

type reloadResult struct {
	adminapi.Reloaded
	err error
}

// reloadFile rereads the configuration file and waits until it has been applied.
func (n *Node) reloadFile(ctx context.Context) (adminapi.Reloaded, error) {
	if n.opts.Read == nil {
		return adminapi.Reloaded{}, errors.New("this node has no configuration file")
	}

	cfg, unknown, err := n.opts.Read()
	if err != nil {
		n.recordReload("The last reload failed, so the node is still using its previous configuration: ", err)
		return adminapi.Reloaded{}, err
	}
	if !lifetime.IsClosed(n.serving) {
		return adminapi.Reloaded{}, &ctl.Error{
			Code: "not-ready",
			Text: "the file is valid, but the node can't apply it yet: " + n.monitor.QuorumSummary(ctx),
		}
	}

	n.unknownKeys.Store(&unknown)
	r, err := n.requestReload(ctx, cfg)
	for _, u := range unknown {
		r.Unknown = append(r.Unknown, u.Error())
	}
	return r, err
}

// requestReload hands a configuration to reloadLoop and waits for the result.
func (n *Node) requestReload(ctx context.Context, cfg config.Config) (adminapi.Reloaded, error) {
	q := reloadRequest{cfg, make(chan reloadResult, 1)}
	select {
	case n.reloads <- q:
	case <-ctx.Done():
		return adminapi.Reloaded{}, ctx.Err()
	}

	select {
	case r := <-q.done:
		return r.Reloaded, r.err
	case <-ctx.Done():
		return adminapi.Reloaded{}, ctx.Err()
	}
}

// reloadOnSignal reloads the configuration on each SIGHUP.
func (n *Node) reloadOnSignal(ctx context.Context) error {
	for {
		select {
		case <-n.opts.Hangups:
			_, _ = n.reloadFile(ctx) // errors are logged and shown in the status
		case <-ctx.Done():
			return nil
		}
	}
}

// recordReload stores the outcome of a reload and passes it to the service manager, because
// systemctl shows no reason for a failure.
func (n *Node) recordReload(outcome string, err error) {
	text := ""
	if err != nil {
		causes := message.AsClause(strings.ReplaceAll(err.Error(), "\n", "; "))
		text = outcome + strings.TrimSuffix(causes, "?") + ". Fix that, and run systemctl reload refdesk again."
	}
	n.reloadError.Store(text)
	n.opts.Serving(text)
}

// lastReload returns the keys that need a restart and the error message of the last reload, if any.
func (n *Node) lastReload() (needRestart []string, failure string) {
	needRestart, _ = n.needRestart.Load().([]string)
	failure, _ = n.reloadError.Load().(string)
	return needRestart, failure
}

// reload applies the parts of a configuration that don't need a restart, and logs the names of the
// others. The configuration has been checked.
func (n *Node) reload(ctx context.Context, cfg config.Config) (adminapi.Reloaded, error) {
	before := n.currentConfig()
	changed := config.Differences(&before, &cfg)
	waiting := slices.DeleteFunc(config.Differences(&n.cfg, &cfg), func(key string) bool {
		section, _, _ := strings.Cut(key, ".")
		// Turning TLS, LDAP or the component link on or off needs a restart.
		switch {
		case section == "tls" && (n.certs == nil || cfg.TLS.Cert == ""),
			section == "ldap" && (n.sso.LDAP() == nil || cfg.LDAP.URL == ""), key == "ldap.xmpp",
			section == "xmpp" && (n.link.Component == nil || cfg.XMPP.Component.Server == ""):
			return false
		}
		return slices.Contains(reloadableKeys(), key) || slices.Contains(reloadableKeys(), section)
	})

	n.latestConfig.Store(&cfg)
	n.needRestart.Store(waiting)
	alerts, errAlerts := cfg.AlertTargets()
	err := errors.Join(
		errAlerts,
		n.web.Reconfigure(n.sites.WebConfig(cfg.HTTP, n.web.Sites())),
		n.sso.Reload(cfg),
		n.reloadMail(ctx, cfg),
	)
	if n.certs != nil && cfg.TLS.Cert != "" {
		err = errors.Join(err, n.certs.Reload(cfg.TLS))
	}

	n.mail.SetAlerts(alerts)
	n.widget.Change(cfg.HTTP.PageTitles, widgetLimits(cfg))
	if err != nil {
		n.log.Error("not all of the configuration could be applied", "err", err)
	}

	n.recordReload("Not all of the last reload has taken effect: ", err)
	n.log.Info("configuration reloaded", "changed", strings.Join(changed, " "))
	if len(waiting) > 0 {
		n.log.Warn(adminapi.RestartNotice(waiting))
	}
	return adminapi.Reloaded{Changed: changed, Waiting: waiting}, err
}

// reloadMail applies a configuration to the mail service. Email addresses and the listener change
// only at the next start.
func (n *Node) reloadMail(ctx context.Context, cfg config.Config) error {
	own, err := mailadapter.LoadConfig(cfg)
	if err != nil {
		return err
	}
	return n.mail.Reconfigure(ctx, own)
}
