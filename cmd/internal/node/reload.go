// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/gateway/wording"
)

// Reloaded is the result of "reload": keys of the configuration.
type Reloaded struct {
	Changed []string `json:"changed"`           // since it was last read
	Waiting []string `json:"waiting"`           // for the next start
	Unknown []string `json:"unknown,omitempty"` // each with its line, in a sentence
}

// reloadRequest has a configuration taken over. Its answer comes on done, which has room for it.
type reloadRequest struct {
	cfg  config.Config
	done chan reloadAnswer
}

type reloadAnswer struct {
	Reloaded
	err error
}

// reloadFile reads the configuration again, and returns once the node has taken it over.
func (n *Node) reloadFile(ctx context.Context, _ struct{}) (Reloaded, error) {
	if n.around.Read == nil {
		return Reloaded{}, errors.New("this node has no configuration file")
	}
	cfg, unknown, err := n.around.Read()
	if err != nil {
		n.noteReload("The last reload was refused, and the node goes on as it was: ", err)
		return Reloaded{}, err
	}
	if !lifetime.Closed(n.opened) {
		return Reloaded{}, &ctl.Error{Code: "not-ready", Text: "the file is in order, but the node can't apply it yet: " + n.waitsFor(ctx)}
	}
	r, err := n.takeOver(ctx, cfg)
	for _, u := range unknown {
		r.Unknown = append(r.Unknown, u.Error())
	}
	return r, err
}

// takeOver has a configuration applied, one at a time.
func (n *Node) takeOver(ctx context.Context, cfg config.Config) (Reloaded, error) {
	q := reloadRequest{cfg, make(chan reloadAnswer, 1)}
	select {
	case n.reloads <- q:
	case <-ctx.Done():
		return Reloaded{}, ctx.Err()
	}
	select {
	case r := <-q.done:
		return r.Reloaded, r.err
	case <-ctx.Done():
		return Reloaded{}, ctx.Err()
	}
}

// followHangups reads the configuration again at each signal.
func (n *Node) followHangups(ctx context.Context) error {
	for {
		select {
		case <-n.around.Hangups:
			_, _ = n.reloadFile(ctx, struct{}{}) // the log and the list of problems have it
		case <-ctx.Done():
			return nil
		}
	}
}

// noteReload keeps how the last reload has ended, and shows it to the service manager at once: systemctl itself only says that it has failed.
func (n *Node) noteReload(outcome string, err error) {
	text := ""
	if err != nil {
		text = outcome + inSentence(err.Error()) + ". Fix that, and run systemctl reload refdesk again."
	}
	n.refused.Store(text)
	n.around.Serving(text)
}

// reloadProblems lists a reload that has failed, until one succeeds.
func (n *Node) reloadProblems() []problem {
	text, _ := n.refused.Load().(string)
	return listed(problem{own: true, head: "The configuration of " + n.cfg.Cluster.ID + " has a mistake", text: text})
}

// waitsFor says what keeps a node from serving.
func (n *Node) waitsFor(ctx context.Context) string {
	s, err := n.store.Status(ctx)
	members, errMembers := n.store.Members.List(ctx)
	if err := errors.Join(err, errMembers); err != nil {
		return err.Error()
	}
	_, words := describe(s, members, time.Now())
	return words
}

// reload applies the parts of a configuration that don't need a restart, and logs the names of the others. The configuration has been
// checked.
func (n *Node) reload(ctx context.Context, cfg config.Config) (Reloaded, error) {
	before := n.file()
	changed := config.Differences(&before, &cfg)
	waiting := slices.DeleteFunc(config.Differences(&n.cfg, &cfg), func(key string) bool {
		section, _, _ := strings.Cut(key, ".")
		switch { // the front ends start with a certificate or without one, and with a directory or without
		case section == "tls" && (n.certificate == nil || cfg.TLS.Cert == ""),
			section == "ldap" && (n.ldap.Load() == nil || cfg.LDAP.URL == ""), key == "ldap.xmpp",
			section == "xmpp" && (n.component == nil || cfg.XMPP.Component.Server == ""):
			return false
		}
		return slices.Contains(reloadableKeys(), key) || slices.Contains(reloadableKeys(), section)
	})
	n.newest.Store(&cfg)
	n.waiting.Store(waiting)
	alarms, errAlarms := cfg.AlarmTargets()
	err := errors.Join(errAlarms, n.web.Change(n.surroundings(cfg.HTTP, n.web.Sites())), n.changeSignOn(cfg), n.changeMail(ctx, cfg))
	if n.certificate != nil && cfg.TLS.Cert != "" {
		err = errors.Join(err, n.certificate.orders.change(cfg.TLS.ACME), n.certificate.change(cfg.TLS))
	}
	n.mail.SetAlarms(alarms)
	n.widget.Change(cfg.HTTP.PageTitles, widgetLimits(cfg))
	if err != nil {
		n.log.Error("not all of the configuration could be applied", "err", err)
	}
	n.noteReload("Not all of the last reload has taken effect: ", err)
	n.log.Info("the configuration was read again", "changed", strings.Join(changed, " "))
	if len(waiting) > 0 {
		n.log.Warn(WaitingSettings(waiting))
	}
	return Reloaded{Changed: changed, Waiting: waiting}, err
}

// WaitingSettings says that keys have to wait for a restart.
func WaitingSettings(keys []string) string {
	return "These settings take effect at the next start: " + wording.List(keys) + "."
}
