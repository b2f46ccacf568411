// SPDX-License-Identifier: Apache-2.0

package raftlog

import (
	"context"
	"fmt"
	"log/slog"

	"github.com/hashicorp/go-hclog"
)

// logger forwards the messages of raft and raft-wal to slog at debug level. The node logs important
// events itself.
type logger struct {
	hclog.Logger // does nothing; for the methods that raft doesn't call
	to           *slog.Logger
}

// NewLogger returns a logger for raft that writes to slog.
func NewLogger(to *slog.Logger) hclog.Logger { return &logger{hclog.NewNullLogger(), to} }

func (l *logger) write(level hclog.Level, msg string, args []any) {
	if !l.to.Enabled(context.Background(), slog.LevelDebug) {
		return
	}

	for i, a := range args {
		switch v := a.(type) {
		case hclog.Format:
			args[i] = fmt.Sprintf(v[0].(string), v[1:]...)
		case fmt.Stringer:
			args[i] = v.String()
		}
	}

	l.to.Debug(msg, append([]any{"component", "raft", "says", level.String()}, args...)...)
}

func (l *logger) Debug(msg string, args ...any) { l.write(hclog.Debug, msg, args) }
func (l *logger) Info(msg string, args ...any)  { l.write(hclog.Info, msg, args) }
func (l *logger) Warn(msg string, args ...any)  { l.write(hclog.Warn, msg, args) }
func (l *logger) Error(msg string, args ...any) { l.write(hclog.Error, msg, args) }

func (l *logger) With(args ...any) hclog.Logger { return NewLogger(l.to.With(args...)) }
