// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/signal"
	"path/filepath"
	"strconv"
	"sync"
	"syscall"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/demo"
	"refdesk/cmd/internal/node"
	"refdesk/cmd/internal/node/certs"
	"refdesk/cmd/internal/node/datadir"
	"refdesk/cmd/internal/node/peers"
	"refdesk/cmd/internal/node/preflight"
	"refdesk/cmd/internal/setup"
	"refdesk/cmd/internal/shell"
)

func runServe(in *invocation) action {
	in.arguments(1, unexpectedArg)
	return func(ctx context.Context) error { return serve(ctx, in) }
}

func serve(ctx context.Context, in *invocation) (err error) {
	if err := in.selectNodeByArgument(); err != nil {
		return err
	}

	hangups := make(chan os.Signal, 1)
	signal.Notify(hangups, syscall.SIGHUP)
	defer signal.Stop(hangups)

	cfg, unknown, err := readConfig(in.configFile)
	if err != nil {
		return err
	}
	// After a run as root, the service user must own the files again.
	defer func() { err = errors.Join(err, setup.ChownToDirOwner(cfg.Desk.Dir, ".")) }()

	var level slog.LevelVar
	setLevel(&level, cfg)
	log := newLogger(cfg, &level, in.stderr)
	warnUnknown(log, unknown)
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)

	if err := stopWithParent(cancel); err != nil {
		return err
	}

	read := func() (config.Config, config.Problems, error) { return rereadConfig(in.configFile, log, &level) }
	forgetFailure := sync.OnceFunc(func() { datadir.ClearFailure(cfg.Desk.Dir) })
	serving := func(status string) {
		forgetFailure()
		if err := notifyServing(status); err != nil {
			log.Warn("the service manager can't be reached", "err", err)
		}
	}

	opts := node.Options{
		Hangups:              hangups,
		Read:                 read,
		UnknownKeys:          unknown,
		Serving:              serving,
		DefaultACMEDirectory: certs.LetsEncrypt,
	}
	if err := node.Serve(ctx, cfg, opts, log); !errors.Is(err, peers.ErrLeft) {
		datadir.RecordFailure(context.WithoutCancel(ctx), cfg.Desk.Dir, err)
		return err
	}

	fmt.Fprintf(in.stdout, "%s has left the cluster; %s can be removed.\n", cfg.Cluster.ID, cfg.Desk.Dir)
	return nil
}

// startCommand returns the shell command that starts a node with this configuration.
func startCommand(file string) string {
	// The directory exists only on machines booted with systemd.
	if _, err := os.Stat("/run/systemd/system"); err == nil && filepath.Dir(file) == setup.ServiceDir {
		return "systemctl enable --now refdesk"
	}
	return "refdesk serve -c " + shell.Word(file)
}

// printStartAdvice says how to start the selected node, if it has a configuration file.
func (in *invocation) printStartAdvice() {
	file := in.nodeConfigFile()
	if _, err := os.Stat(file); err == nil {
		fmt.Fprintln(in.stderr, "To start it:", startCommand(file))
	}
}

// readConfig reads the file given with -c and the environment. It also returns any unknown keys.
func readConfig(file string) (config.Config, config.Problems, error) {
	if file == "" {
		return config.Config{}, nil, usagef("no desk found; name it with --dir DIR or -c FILE, or create one with refdesk init")
	}
	return config.ReadWithEnv(file, os.Environ())
}

// rereadConfig reads and validates the configuration for a reload, and applies its log level if it
// is valid.
func rereadConfig(file string, log *slog.Logger, level *slog.LevelVar) (config.Config, config.Problems, error) {
	cfg, unknown, err := readConfig(file)
	if err == nil {
		err = preflight.Files(cfg)
	}
	if err != nil {
		log.Error("invalid configuration; nothing was changed", "err", err)
		return config.Config{}, nil, err
	}

	warnUnknown(log, unknown)
	setLevel(level, cfg)
	return cfg, unknown, nil
}

// warnUnknown warns about keys of the configuration that the node ignores.
func warnUnknown(log *slog.Logger, unknown config.Problems) {
	for _, p := range unknown {
		log.Warn("ignoring configuration key", "why", p)
	}
}

func setLevel(level *slog.LevelVar, cfg config.Config) {
	_ = level.UnmarshalText([]byte(cfg.Log.Level)) // the configuration has been checked
}

func newLogger(cfg config.Config, level slog.Leveler, w io.Writer) *slog.Logger {
	options := &slog.HandlerOptions{Level: level}
	if cfg.Log.Format == "json" {
		return slog.New(slog.NewJSONHandler(w, options))
	}
	return slog.New(slog.NewTextHandler(w, options))
}

// stopWithParent stops the node when the demo that started it exits, which closes an inherited
// pipe.
func stopWithParent(cancel context.CancelCauseFunc) error {
	value := os.Getenv(demo.ParentEnv)
	if value == "" {
		return nil
	}

	fd, err := strconv.Atoi(value)
	if err != nil || fd < 3 {
		return fmt.Errorf("%s=%q is not a file descriptor; unset it", demo.ParentEnv, value)
	}

	pipe := os.NewFile(uintptr(fd), "parent")
	go func() { // blocks until the pipe closes or the process exits
		_, _ = io.Copy(io.Discard, pipe)
		cancel(nil)
	}()
	return nil
}
