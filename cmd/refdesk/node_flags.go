// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"
	"strings"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/setup"
)

const (
	dirUsage = "the node's `DIR`, or its data directory (default: the current one if it contains a desk, otherwise " +
		setup.ServiceDir + ")"
	configUsage = "the node's configuration `FILE`, instead of --dir; also --config"
)

// nodeFlags defines --dir and -c, which select a node on this machine. Each implies the other,
// unless both are given.
func (in *invocation) nodeFlags() {
	in.dir = setup.DataDir()
	in.configFile = setup.ConfigFile()
	if os.Getenv(config.EnvName("desk.dir")) != "" && in.configFile != "" {
		in.dir = dataDirOf(in.configFile)
	}

	in.flags.Func("dir", dirUsage, func(dir string) error {
		in.dirFlag = dir
		in.dir = setup.DataDirIn(dir)
		if in.dir == dir && setup.HasDesk(dir) { // desk.dir points elsewhere
			in.dir = dataDirOf(setup.ConfigFileIn(dir))
		}
		if !in.given("c") {
			in.configFile = setup.ConfigFileIn(dir)
		}
		return nil
	})

	in.flags.Func("c", configUsage, func(file string) error {
		in.configFile = file
		if !in.given("dir") {
			in.dir = dataDirOf(file)
		}
		return nil
	})
}

// nodeConfigFile returns the configuration file of the selected node, which may not exist.
func (in *invocation) nodeConfigFile() string {
	if in.given("c") {
		return in.configFile
	}
	return setup.ConfigFor(in.dir)
}

// cutNodeFlags splits off the --dir and -c flags that precede the command's name, as they do in a
// shell alias.
func cutNodeFlags(args []string) (flags, rest []string) {
	n := 0
	for n < len(args) && strings.HasPrefix(args[n], "-") {
		name, _, hasValue := strings.Cut(strings.TrimLeft(args[n], "-"), "=")
		if name != "dir" && name != "c" && name != longConfigFlag {
			break
		}

		n++
		if !hasValue && n < len(args) {
			n++
		}
	}
	return args[:n], args[n:]
}

// dataDirOf returns the data directory of a configuration file. For an unreadable file it returns
// the file's own path, so that the command fails and names it instead of reaching another desk.
func dataDirOf(file string) string {
	dir, err := config.DataDir(file, os.Environ())
	if err != nil {
		return file
	}
	return dir
}

// argumentsWithDir is like arguments, for a command whose last argument is a directory to create.
// That argument may also be given as --dir.
func (in *invocation) argumentsWithDir(limit int) ([]string, error) {
	dir := in.flags.String("dir", "", "alternative to the argument `DIR`")
	args, err := in.arguments(limit, unexpectedArg)
	switch {
	case err != nil || *dir == "":
		return args, err
	case len(args) == limit:
		return nil, usagef("specify the directory as an argument or with --dir, not both")
	}
	return append(args, *dir), nil
}

// parseWithOptionalDir parses a command line whose optional argument selects the node instead of a
// flag, by its directory or its configuration file.
func (in *invocation) parseWithOptionalDir() error {
	args, err := in.arguments(1, unexpectedArg)
	if err != nil || len(args) == 0 {
		return err
	}

	switch path := args[0]; {
	case in.given("dir") || in.given("c"):
		return usagef(unexpectedArg+"; select the node with an argument or with a flag, not both", path)
	case strings.HasSuffix(path, ".toml"):
		return in.flags.Set("c", path)
	case setup.HasDesk(path):
		return in.flags.Set("dir", path)
	default:
		return usagef("no desk found in %q", path)
	}
}
