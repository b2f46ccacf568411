// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"context"
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/lib/egress"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/datadir"
	"refdesk/cmd/internal/node/deskurl"
	"refdesk/cmd/internal/node/listeners"
	"refdesk/gateway/wording"
)

// Flag is a flag of `refdesk demo` with its value.
type Flag struct {
	Name, Value string
	Key         string // the configuration key that it sets, if any
}

// ConflictError explains why the demo cannot start, and with which flags it can.
type ConflictError struct {
	Reasons []string
	Flags   []Flag
}

// Error implements error.
func (e *ConflictError) Error() string { return strings.Join(e.Reasons, "; ") }

// preflight reports all conflicts of the directory and the addresses in one ConflictError. It writes
// nothing, because another demo may be using the directory.
func preflight(ctx context.Context, o Options) error {
	conflict := &ConflictError{}
	if reason := o.dirConflict(ctx, o.Dir); reason != "" {
		conflict.Reasons = append(conflict.Reasons, reason)
		conflict.Flags = append(conflict.Flags, Flag{Name: "dir", Value: o.otherDir(ctx)})
	}
	if err := o.checkAddresses(conflict); err != nil {
		return err
	}

	if len(conflict.Reasons) > 0 {
		return conflict
	}
	return nil
}

// RunningNode returns the data directory of the first running node of the demo in dir, or "".
func RunningNode(ctx context.Context, dir string) string {
	for i := range peekState(dir).Nodes {
		if data := filepath.Join(dir, nodeID(i), dataDir); ctl.IsRunning(ctx, data) {
			return data
		}
	}
	return ""
}

// peekState returns the state of the demo in dir. It has no nodes if there is none.
func peekState(dir string) (saved savedState) {
	_ = datadir.ReadJSON(filepath.Join(dir, datadir.DemoFile), &saved) // plan.load reports errors
	return saved
}

// dirConflict says why the demo cannot use dir, or returns "".
func (o Options) dirConflict(ctx context.Context, dir string) string {
	saved := peekState(dir)
	switch {
	case saved.Nodes == 0:
		return ""
	case RunningNode(ctx, dir) != "":
		return "a demo is already running in " + dir
	case saved.Nodes != o.Nodes || saved.Domain != o.Domain:
		return fmt.Sprintf("%s contains a demo of %s for %s", dir, wording.CountPlain(saved.Nodes, "node"), saved.Domain)
	}

	if i := slices.IndexFunc(saved.Peers, inUse); i >= 0 && o.Nodes > 1 {
		return fmt.Sprintf("the cluster in %s needs %s, which is in use", dir, saved.Peers[i])
	}
	return ""
}

// otherDir returns a usable directory beside o.Dir.
func (o Options) otherDir(ctx context.Context) string {
	for n := max(o.Nodes, 2); ; n++ {
		if dir := fmt.Sprintf("%s-%d", filepath.Clean(o.Dir), n); o.dirConflict(ctx, dir) == "" {
			return dir
		}
	}
}

// checkAddresses adds busy ports and publicly reachable plain HTTP to conflict.
func (o Options) checkAddresses(conflict *ConflictError) error {
	var reserved, busy []string
	for _, l := range o.listeners() {
		addrs, err := l.nodeAddresses(o.Nodes)
		if err != nil {
			return err
		}
		reserved = append(reserved, addrs...)
	}

	for _, l := range o.listeners() {
		if o.override(l.key) >= 0 {
			continue
		}

		host, port, _ := net.SplitHostPort(*l.addr)
		exposed := l.flag == "http" && !egress.IsLoopback(host) && !o.allowsPlainHTTP()
		if exposed {
			*l.addr = net.JoinHostPort("127.0.0.1", port)
		}

		addrs, _ := l.nodeAddresses(o.Nodes)
		taken := slices.DeleteFunc(slices.Clone(addrs), func(addr string) bool { return !inUse(addr) })
		if len(taken) > 0 {
			if addrs = l.moveToFreePort(o.Nodes, reserved); addrs == nil {
				return fmt.Errorf("%s is in use; choose a lower port with --%s", taken[0], l.flag)
			}
			busy = append(busy, taken...)
			reserved = append(reserved, addrs...)
		}

		if exposed {
			conflict.Reasons = append(conflict.Reasons, fmt.Sprintf(
				"plain HTTP would expose passwords to the network, so connect from your own computer with `%s`", deskurl.SSHTunnel(addrs...)))
		}
		if exposed || len(taken) > 0 {
			conflict.Flags = append(conflict.Flags, Flag{Name: l.flag, Value: *l.addr, Key: l.key})
		}
	}

	if len(busy) > 0 {
		conflict.Reasons = append(conflict.Reasons, "another program is using "+strings.Join(busy, ", "))
	}
	return nil
}

func (o Options) allowsPlainHTTP() bool {
	c := config.Default()
	for _, override := range o.Set {
		_ = config.Set(&c, override) // writeConfig reports errors
	}
	return c.HTTP.PlainOK
}

// moveToFreePort raises the listener's port until it is free for all nodes, and returns their
// addresses. It returns nil if the ports run out.
func (l listener) moveToFreePort(nodes int, reserved []string) []string {
	unavailable := func(addr string) bool { return slices.Contains(reserved, addr) || inUse(addr) }
	host, port, _ := net.SplitHostPort(*l.addr)

	for n, _ := strconv.Atoi(port); ; n++ {
		*l.addr = net.JoinHostPort(host, strconv.Itoa(n))
		if addrs, err := l.nodeAddresses(nodes); err != nil || !slices.ContainsFunc(addrs, unavailable) {
			return addrs
		}
	}
}

func inUse(addr string) bool {
	_, busy := errors.AsType[listeners.InUseError](listeners.Probe("", addr))
	return busy
}
