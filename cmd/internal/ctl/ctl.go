// SPDX-License-Identifier: Apache-2.0

// Package ctl implements the client and server of the admin socket, through which CLI commands such
// as `refdesk staff add` reach the local node.
//
// The Unix socket is in the data directory, with mode 0600. There is no further authentication,
// since anyone who can open it can read the data anyway. Each connection carries one request and
// one response, each a single line of JSON of bounded size:
//
//	{"cmd":"staff list","args":{…},"version":17}
//	{"result":{…},"version":17}  or  {"error":"one sentence","code":"not-found","version":17}
//
// The CLI and the node may be of different releases. A command is refused if the older side would
// lose part of it; see Version.
//
// Both sides use deadlines to disconnect a stalled peer.
package ctl

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"
)

// Name is the name of the socket's file in the data directory.
const Name = "admin.sock"

// The limits of the protocol.
const (
	maxRequest     = 64 << 10         // bytes, newline included
	maxResponse    = 1 << 20          // bytes, newline included
	maxConns       = 16               // concurrent connections; others wait to be accepted
	readTimeout    = 5 * time.Second  // for the whole request
	handlerTimeout = 30 * time.Second // for the handler
	writeTimeout   = 5 * time.Second  // for the whole response
)

// UnknownCommand is the error code for a command that the node's version does not support.
const UnknownCommand = "unknown-command"

// ErrNotRunning reports that no node is running on the data directory.
var ErrNotRunning = errors.New("no desk is running there; start it, or use --dir to specify a running desk's data directory")

// errForbidden reports that the data directory belongs to another user.
var errForbidden = errors.New("that desk belongs to another user; use sudo, or run this as its owner")

// errTimeout means that the node accepted the connection but did not respond in time.
var errTimeout = errors.New("the node is running, but hasn't answered in time; if this persists, restart it")

// Error is a handler's error as received by the client.
type Error struct {
	Code string // stable, "" when there is none
	Text string // human-readable message
}

// Error returns e.Text.
func (e *Error) Error() string { return e.Text }

// Code returns the code of the *Error in err's chain, or "" if there is none.
func Code(err error) string {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Code
	}
	return ""
}

type request struct {
	Cmd     string          `json:"cmd"`
	Args    json.RawMessage `json:"args,omitempty"`
	Version uint64          `json:"version"`
}

type response struct {
	Result  json.RawMessage `json:"result,omitempty"`
	Error   string          `json:"error,omitempty"`
	Code    string          `json:"code,omitempty"`
	Version uint64          `json:"version"`
}

// dataDir is an open data directory. Unix socket paths are limited to 107 bytes, so longer ones go
// through /proc/self/fd.
type dataDir struct {
	dir  *os.File
	path string
}

func openDataDir(dir string) (*dataDir, error) {
	f, err := os.Open(dir)
	if err != nil {
		return nil, fmt.Errorf("open data directory: %w", err)
	}

	p := &dataDir{f, dir}
	if len(filepath.Join(dir, Name))+16 > 107 { // 16 bytes for the temporary name used by listen
		p.path = fmt.Sprintf("/proc/self/fd/%d", f.Fd())
	}
	return p, nil
}

func (p *dataDir) join(name string) string { return filepath.Join(p.path, name) }

func (p *dataDir) close() error { return p.dir.Close() }
