// SPDX-License-Identifier: Apache-2.0

// Package ctl implements both ends of the local admin socket, by which `refdesk staff add` reaches the node on the same
// machine.
//
// The socket lies in the data directory with mode 0600: who may open it may read the desk's data anyway, so there is no
// further sign-in. A connection carries one request and one response, each one JSON object on a line of bounded size:
//
//	{"cmd":"staff list","args":{…}}
//	{"result":{…}}  or  {"error":"one sentence","code":"not-found"}
//
// A slow or silent peer is cut off by deadlines on either end.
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
	maxRequest  = 64 << 10         // bytes, newline included
	maxResponse = 1 << 20          // bytes, newline included
	maxConns    = 16               // served at once; others wait to be accepted
	readTime    = 5 * time.Second  // for the whole request
	workTime    = 30 * time.Second // for the handler
	writeTime   = 5 * time.Second  // for the whole response
)

// UnknownCommand is the error code for a command that the node's program doesn't know.
const UnknownCommand = "unknown-command"

// ErrNotRunning reports that no node is running on the data directory.
var ErrNotRunning = errors.New("no desk is running there; start it, or name the data directory of one that runs (--dir)")

// errForbidden reports that the data directory belongs to another user.
var errForbidden = errors.New("that desk belongs to another user; put sudo in front, or run this as its owner")

// errSilent reports that the node's process is there, but stopped or stuck.
var errSilent = errors.New("the node is running, but hasn't answered in time; if it stays like that, restart it")

// Error is the error of a handler, as the caller receives it.
type Error struct {
	Code string // stable, "" when there is none
	Text string // one sentence
}

// Error returns the sentence.
func (e *Error) Error() string { return e.Text }

// Code returns the code of a refusal; "" if it has none, or err is no refusal.
func Code(err error) string {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Code
	}
	return ""
}

type request struct {
	Cmd  string          `json:"cmd"`
	Args json.RawMessage `json:"args,omitempty"`
}

type response struct {
	Result json.RawMessage `json:"result,omitempty"`
	Error  string          `json:"error,omitempty"`
	Code   string          `json:"code,omitempty"`
}

// dataDir is an open data directory. The address of a Unix socket holds 107 bytes; where the path is longer, the
// directory is addressed through its descriptor.
type dataDir struct {
	dir  *os.File
	path string
}

func open(dir string) (*dataDir, error) {
	f, err := os.Open(dir)
	if err != nil {
		return nil, fmt.Errorf("open data directory: %w", err)
	}
	p := &dataDir{f, dir}
	if len(filepath.Join(dir, Name))+16 > 107 { // 16: room for the name while the socket is being made
		p.path = fmt.Sprintf("/proc/self/fd/%d", f.Fd())
	}
	return p, nil
}

func (p *dataDir) join(name string) string { return filepath.Join(p.path, name) }

func (p *dataDir) close() error { return p.dir.Close() }
