// SPDX-License-Identifier: Apache-2.0

package node

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"

	"refdesk/cluster"
	"refdesk/cluster/convert"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/buildinfo"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/datadir"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/searcher"
)

// convertOldData converts data from below desk.Floor, and may wait for the other nodes until ctx ends.
// It must run before the public listeners are bound, whose connections would hang meanwhile. If it is
// slow, it calls announce with the reason, and again whenever that changes.
func convertOldData(ctx context.Context, cfg config.Config, announce func(status string), log *slog.Logger) error {
	if !convert.Needed(cfg.Desk.Dir) {
		return nil
	}

	if err := keyring.ActivatePending(cfg); err != nil {
		return err
	}

	keys, err := keyring.Load(cfg)
	if err != nil {
		return err
	}

	cc, err := clusterConfig(cfg, keys, log)
	if err != nil {
		return cmp.Or(datadir.CheckNotRunning(ctx, cfg.Desk.Dir), err)
	}

	ctx, cancel := context.WithCancel(ctx)
	c := &conversion{cfg: cfg, log: log, announce: announce, changed: lifetime.NewFlag()}
	defer c.tasks.Wait()
	defer cancel()

	return cluster.Convert(ctx, cc, []string{searcher.IndexDir}, func(status string) { c.report(ctx, status) })
}

// conversion shows the status of a conversion on the admin socket and to the service manager.
type conversion struct {
	cfg      config.Config
	log      *slog.Logger
	announce func(status string) // optional

	status  atomic.Pointer[string]
	changed lifetime.Flag
	tasks   sync.WaitGroup
}

// report sets the status. The first call starts the tasks that show it, which run until ctx ends.
func (c *conversion) report(ctx context.Context, status string) {
	first := c.status.Swap(&status) == nil
	c.changed.Set()
	if !first {
		return
	}

	if c.announce != nil {
		c.tasks.Go(func() { c.announceChanges(ctx) })
	}

	socket, err := ctl.Listen(c.cfg.Desk.Dir, map[string]ctl.Handler{"status": c.answerStatus, ctl.OtherCommands: c.refuse}, c.log)
	if err != nil {
		c.log.Warn("refdesk status is unavailable during the conversion", "err", err)
		return
	}

	c.tasks.Go(func() {
		if err := socket.Run(ctx); err != nil {
			c.log.Warn("refdesk status is unavailable during the conversion", "err", err)
		}
	})
}

// announceChanges is like announceStart: a restart must return while the node waits for others.
func (c *conversion) announceChanges(ctx context.Context) {
	if !lifetime.Sleep(ctx, health.ElectionGrace) {
		return
	}
	for lifetime.Wait(ctx, c.changed) {
		c.announce(*c.status.Load())
	}
}

func (c *conversion) answerStatus(context.Context, json.RawMessage) (any, error) {
	status := *c.status.Load()
	return health.Status{
		ID:         c.cfg.Cluster.ID,
		Version:    buildinfo.Version,
		Summary:    status,
		Problems:   []string{status},
		Nodes:      []health.NodeStatus{},
		Converting: true,
	}, nil
}

func (c *conversion) refuse(context.Context, json.RawMessage) (any, error) {
	return nil, errors.New("the node is not serving yet. " + *c.status.Load())
}
