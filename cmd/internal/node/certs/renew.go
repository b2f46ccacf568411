// SPDX-License-Identifier: Apache-2.0

package certs

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/disk"
	"refdesk/cluster/lib/egress"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/web"
)

// Renewer replaces a Manager's certificate before it expires.
type Renewer struct {
	Certs         *Manager // may be nil
	Store         *replica.Store
	Storage       *Storage
	CA            *clusterca.Keeper
	Web           *web.Server          // knows the URLs of all nodes
	Config        config.Config        // as of startup
	CurrentConfig func() config.Config // as of the last reload
	Log           *slog.Logger
}

var acmeJob = lifetime.Job{
	Name:   "ACME renewal",
	Impact: "The TLS certificate will not be renewed.",
}

var selfIssuedJob = lifetime.Job{
	Name:   "certificate renewal",
	Impact: "The self-issued TLS certificate will expire. Check the permissions of its files.",
}

// RunACME orders certificates as needed whenever that is this node's job, until ctx is done.
func (r *Renewer) RunACME(ctx context.Context) error {
	for ctx.Err() == nil {
		leader, sameLeader := r.Store.Consensus.Leader()
		if leader == "" || sameLeader.Err() != nil {
			lifetime.Sleep(ctx, pollInterval)
			continue
		}

		termCtx, cancel := context.WithCancel(ctx)
		stop := context.AfterFunc(sameLeader, cancel)
		r.orderDuringTerm(termCtx, ctx)
		stop()
		cancel()
	}
	return nil
}

// orderDuringTerm polls for a due order until ctx ends, which it does when the leader changes.
func (r *Renewer) orderDuringTerm(ctx, nodeCtx context.Context) {
	for {
		chosen, err := r.isOrderer(ctx)
		if chosen && err == nil {
			err = r.orderIfDue(ctx, nodeCtx)
		}

		acmeJob.Report(ctx, r.Log, err)
		pause := pollInterval
		if err != nil && ctx.Err() == nil && !errors.Is(err, &desk.Error{Code: desk.NoQuorum}) {
			pause = orderRetry
		}
		if !lifetime.Sleep(ctx, pause) {
			return
		}
	}
}

// certificateNames returns the host names in the certificate that all nodes share.
func (r *Renewer) certificateNames() []string {
	out := r.Config.Hosts()
	if r.Config.HTTP.TLSListen != "" {
		shared := r.Web.SharedURLs()
		for _, s := range append(slices.Clone(r.Web.Nodes()), shared.Staff, shared.Files) {
			if host := egress.HostOf(s); host != "" && net.ParseIP(host) == nil {
				out = append(out, host)
			}
		}
	}

	slices.Sort(out)
	return slices.Compact(out)
}

// orderIfDue orders a certificate if the current one is missing, expires soon or lacks a name.
// ctx ends when the leader changes, and nodeCtx when the node shuts down.
func (r *Renewer) orderIfDue(ctx, nodeCtx context.Context) error {
	o := r.Certs.acme
	names := r.certificateNames()
	client := o.client()
	if client == nil {
		return nil
	}

	isDue := func() (bool, error) {
		err := o.refresh()
		x := o.state.Load()
		return x.due(client.cfg, o.deskKeyHash, names, client.suggestedRenewal(ctx, x.pair, time.Now()), time.Now()), err
	}

	if ok, err := isDue(); !ok || err != nil {
		return err
	}

	termCtx := ctx
	ctx, cancel := context.WithTimeout(termCtx, orderTimeout)
	defer cancel()

	if err := o.storage.Lock(ctx, certificateItem); err != nil {
		return err
	}

	// Store an issued certificate even if the leader changes meanwhile.
	storeCtx, done := storeContext(nodeCtx)
	defer done()
	defer func() { _ = o.storage.Unlock(storeCtx, certificateItem) }() // on failure the lock expires

	if !r.Store.Consensus.IsLeader() {
		r.Store.Consensus.CatchUp(ctx)
	}
	if ok, err := isDue(); !ok || err != nil { // another node may have been faster
		return err
	}

	r.Log.Info("ordering certificate", "authority", client.caName(), "names", names)
	a := attempt{
		Directory: client.cfg.Directory,
		Account:   client.cfg.KeyID,
		Names:     names,
		Again:     time.Now().Add(orderRetryMax),
	}
	result, err := client.order(ctx, names)
	switch {
	case err != nil && termCtx.Err() != nil:
		return err
	case err != nil:
		a.Failed = o.state.Load().attempt.Failed + 1
		a.Again = time.Now().Add(min(orderRetry<<min(a.Failed-1, 10), orderRetryMax))
		a.Problem = client.explain(err, a.Again)
		r.Log.Warn("certificate order failed", "err", err)
	default:
		result.DeskKey = o.deskKeyHash
		if err := o.storeJSON(storeCtx, certificateItem, result); err != nil {
			return err
		}
	}

	return errors.Join(o.storeJSON(storeCtx, attemptItem, a), o.refresh())
}

// storeContext returns the context for storing the result of an order and releasing its lock. It
// ends shutdownGrace after nodeCtx at the latest, because writes block while there is no quorum.
func storeContext(nodeCtx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(nodeCtx), orderTimeout+storeTimeout)
	stop := context.AfterFunc(nodeCtx, func() {
		lifetime.Sleep(ctx, shutdownGrace)
		cancel()
	})

	return ctx, func() {
		stop()
		cancel()
	}
}

// selfIssuedInterval is how often a certificate from the cluster CA is checked for renewal.
const selfIssuedInterval = time.Hour

// RunSelfIssued keeps a certificate from the cluster CA renewed, until ctx is done. It leaves
// certificates from other issuers alone.
func (r *Renewer) RunSelfIssued(ctx context.Context) error {
	selfIssuedJob.Repeat(ctx, r.Log, selfIssuedInterval, func() error { return r.renewSelfIssued(ctx, time.Now()) })
	return nil
}

// renewSelfIssued writes a new certificate for the same key if the old one expires soon or lacks a
// name.
func (r *Renewer) renewSelfIssued(ctx context.Context, now time.Time) error {
	if r.Certs == nil {
		return nil
	}

	old, message := r.Certs.fromFiles(now)
	expiresSoon := old.Leaf.NotAfter.Sub(now) < 2*renewalMargin(old.Leaf) // before admins are warned
	if message == "" && !expiresSoon {
		return nil
	}

	a, _, err := r.CA.Load(ctx)
	if ctl.Code(err) == clusterca.CodeMissing {
		return nil
	}
	if err != nil {
		return err
	}

	// A joined node or a demo may have names that the configuration lacks.
	hosts := slices.Concat(clusterca.ServerHosts(r.Config, ""), old.Leaf.DNSNames)
	for _, ip := range old.Leaf.IPAddresses {
		hosts = append(hosts, ip.String())
	}
	slices.Sort(hosts)

	cert, err := a.Renew(old.Leaf, slices.Compact(hosts), now)
	if cert == nil || err != nil {
		return err
	}

	file := r.CurrentConfig().TLS.Cert
	if err := disk.WriteFile(file, cert, 0o644); err != nil {
		return fmt.Errorf("write %s: %w", file, err)
	}
	return nil
}
