// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"
	"slices"
	"strings"

	"github.com/urfave/cli/v3"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/setup"
)

const (
	dirUsage = "the node's `DIR`, or its data directory (default: the current one if it contains a desk, otherwise " +
		setup.ServiceDir + ")"
	configUsage = "the node's configuration `FILE`, instead of --dir; also --config"
)

// nodeFlags defines --dir and -c, which select a node on this machine.
func (in *invocation) nodeFlags() {
	in.flags.StringVar(&in.dirFlag, "dir", "", dirUsage)
	in.flags.StringVar(&in.configFlag, "c", "", configUsage)
	in.ignoresEmpty["dir"] = false
	in.ignoresEmpty["c"] = false
}

// inheritNodeFlags takes over a --dir or -c that precedes the command's name, as it does in a shell
// alias. A later one wins. They are not persistent flags, because some commands lack them, and
// init, join, restore and demo have their own.
func (in *invocation) inheritNodeFlags(ancestor *cli.Command) error {
	for _, name := range helpOf(ancestor).flags.givenNames() {
		f := in.flags.lookup(name)
		if f == nil {
			return usagef("%s%s", undefinedFlag, name)
		}
		if f.IsSet() {
			continue
		}

		value := ancestor.String(name)
		if err := f.Set(name, value); err != nil {
			return err
		}
		in.allArgs = slices.Insert(in.allArgs, 0, dashed(name), value)
	}
	return nil
}

// selectNode sets dir and configFile from dirFlag, configFlag or the defaults. Each flag implies the
// other, unless both are used.
func (in *invocation) selectNode(byDir, byConfig bool) {
	switch {
	case byConfig:
		in.configFile = in.configFlag
	case byDir:
		in.configFile = setup.ConfigFileIn(in.dirFlag)
	default:
		in.configFile = setup.ConfigFile()
	}

	movedByEnv := os.Getenv(config.EnvName("desk.dir")) != "" && in.configFile != ""
	switch {
	case byDir:
		in.dir = setup.DataDirIn(in.dirFlag)
		if in.dir == in.dirFlag && setup.HasDesk(in.dir) { // desk.dir points elsewhere
			in.dir = dataDirOf(setup.ConfigFileIn(in.dir))
		}
	case byConfig || movedByEnv:
		in.dir = dataDirOf(in.configFile)
	default:
		in.dir = setup.DataDir()
	}
}

// nodeConfigFile returns the configuration file of the selected node, which may not exist.
func (in *invocation) nodeConfigFile() string {
	if in.given("c") {
		return in.configFile
	}
	return setup.ConfigFor(in.dir)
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
// That argument may also be given as --dir. The result returns the arguments after parsing.
func (in *invocation) argumentsWithDir(limit int) func() ([]string, error) {
	dir := in.flags.String("dir", "", "alternative to the argument `DIR`")
	in.arguments(limit, unexpectedArg)

	return func() ([]string, error) {
		switch {
		case *dir == "":
			return in.args, nil
		case len(in.args) == limit:
			return nil, usagef("specify the directory as an argument or with --dir, not both")
		}
		return append(in.args, *dir), nil
	}
}

// selectNodeByArgument lets an optional argument select the node instead of a flag, by its directory
// or its configuration file.
func (in *invocation) selectNodeByArgument() error {
	switch path := in.arg(); {
	case len(in.args) == 0:
	case in.given("dir") || in.given("c"):
		return usagef(unexpectedArg+"; select the node with an argument or with a flag, not both", path)
	case strings.HasSuffix(path, ".toml"):
		in.configFlag = path
		in.selectNode(false, true)
	case setup.HasDesk(path):
		in.dirFlag = path
		in.selectNode(true, false)
	default:
		return usagef("no desk found in %q", path)
	}
	return nil
}
