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
)

func runServe(ctx context.Context, in *invocation) (err error) {
	file := in.configFile("the configuration `FILE`")
	if err := in.parse(); err != nil {
		return err
	}
	again := make(chan os.Signal, 1)
	signal.Notify(again, syscall.SIGHUP)
	defer signal.Stop(again)
	cfg, unknown, err := readConfig(*file)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, setup.HandOver(cfg.Desk.Dir, ".")) }() // the service has to be able to go on with it
	var level slog.LevelVar
	setLevel(&level, cfg)
	log := logger(cfg, &level, in.stderr)
	warnUnknown(log, unknown)
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	if err := endWithParent(cancel); err != nil {
		return err
	}
	read := func() (config.Config, config.Problems, error) { return readAgain(*file, log, &level) }
	forgetFailure := sync.OnceFunc(func() { datadir.ClearFailure(cfg.Desk.Dir) })
	serving := func(waits string) {
		forgetFailure()
		if err := notifyServing(waits); err != nil {
			log.Warn("the service manager can't be reached", "err", err)
		}
	}
	around := node.Options{Hangups: again, Read: read, Serving: serving, DefaultACMEDirectory: certs.LetsEncrypt}
	if err := node.Serve(ctx, cfg, around, log); !errors.Is(err, peers.ErrLeft) {
		datadir.RecordFailure(context.WithoutCancel(ctx), cfg.Desk.Dir, err)
		return err
	}
	fmt.Fprintf(in.stdout, "%s has left the desk; %s can be removed.\n", cfg.Cluster.ID, cfg.Desk.Dir)
	return nil
}

// startWords returns the command that starts a node with this configuration.
func startWords(file string) string {
	if _, err := os.Stat("/run/systemd/system"); err == nil && filepath.Dir(file) == setup.ServiceDir { // systemd runs this machine
		return "systemctl enable --now refdesk"
	}
	return "refdesk serve -c " + file
}

// readConfig reads the file that -c names. What it doesn't know comes back too.
func readConfig(file string) (config.Config, config.Problems, error) {
	if file == "" {
		return config.Config{}, nil, usagef("-c FILE is missing")
	}
	return config.Read(file)
}

// readAgain reads and checks the configuration of a running node. A file that can't be used changes nothing.
func readAgain(file string, log *slog.Logger, level *slog.LevelVar) (config.Config, config.Problems, error) {
	cfg, unknown, err := config.Read(file)
	if err == nil {
		err = preflight.Files(cfg)
	}
	if err != nil {
		log.Error("the configuration can't be used, so nothing has changed", "err", err)
		return config.Config{}, nil, err
	}
	warnUnknown(log, unknown)
	setLevel(level, cfg)
	return cfg, unknown, nil
}

// warnUnknown warns about keys of the configuration that the node ignores.
func warnUnknown(log *slog.Logger, unknown config.Problems) {
	for _, p := range unknown {
		log.Warn("a key of the configuration is left out", "why", p)
	}
}

func setLevel(level *slog.LevelVar, cfg config.Config) {
	_ = level.UnmarshalText([]byte(cfg.Log.Level)) // the configuration has been checked
}

func logger(cfg config.Config, level slog.Leveler, w io.Writer) *slog.Logger {
	options := &slog.HandlerOptions{Level: level}
	if cfg.Log.Format == "json" {
		return slog.New(slog.NewJSONHandler(w, options))
	}
	return slog.New(slog.NewTextHandler(w, options))
}

// endWithParent stops the node when the demo that started it has ended: the pipe that it handed down closes.
func endWithParent(cancel context.CancelCauseFunc) error {
	value := os.Getenv(demo.ParentEnv)
	if value == "" {
		return nil
	}
	fd, err := strconv.Atoi(value)
	if err != nil || fd < 3 {
		return fmt.Errorf("%s=%q is not a descriptor; unset it", demo.ParentEnv, value)
	}
	pipe := os.NewFile(uintptr(fd), "parent")
	go func() { // ends with the process: a blocked read of the pipe is all it does
		_, _ = io.Copy(io.Discard, pipe)
		cancel(nil)
	}()
	return nil
}
