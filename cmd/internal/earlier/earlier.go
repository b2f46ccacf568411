// SPDX-License-Identifier: Apache-2.0

// Package earlier builds the programs of earlier commits from the repository's own history, to compare them with this program or to replace
// it.
package earlier

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// The commits of the releases.
const (
	FirstRelease  = "f1c5fae09c8320ffabf85e7bb178921fe276469a"
	SecondRelease = "16f7b8211e611b5f5ed81e2281bb6fc03a19aac5"
	ThirdRelease  = "509f87d764c1a9033cbc70a6938f4a45b3e2a4bd"
)

// Releases returns the commits of all releases, the first one first. Desks of each of them live on under this program.
func Releases() []string { return []string{FirstRelease, SecondRelease, ThirdRelease} }

// Known reports whether the history of the repository around a folder reaches back to a commit.
func Known(repository, commit string) bool {
	return exec.Command("git", "-C", repository, "cat-file", "-e", commit+"^{commit}").Run() == nil
}

// Unpack puts the source of a commit into a directory that exists, and returns its path.
func Unpack(repository, commit, dir string) (string, error) {
	source := filepath.Join(dir, commit)
	for _, step := range [][]string{
		{"git", "-C", repository, "archive", "--format=tar", "-o", source + ".tar", commit},
		{"mkdir", "-p", source},
		{"tar", "-xf", source + ".tar", "-C", source},
	} {
		if err := run(step...); err != nil {
			return "", fmt.Errorf("unpack the source of %.7s: %w", commit, err)
		}
	}
	return source, nil
}

// Compile builds a command, such as ./cmd/refdesk, from a source tree as `make build` does.
func Compile(source, command, program string) error {
	return run("go", "build", "-C", source, "-trimpath", "-o", program, command)
}

// Build makes refdesk as it was at a commit, in a directory that exists, and returns the program's path.
func Build(repository, commit, dir string) (string, error) {
	source, err := Unpack(repository, commit, dir)
	if err != nil {
		return "", err
	}
	program := filepath.Join(dir, "refdesk-"+commit)
	if err := Compile(source, "./cmd/refdesk", program); err != nil {
		return "", fmt.Errorf("build the program of %.7s: %w", commit, err)
	}
	return program, nil
}

func run(argv ...string) error {
	cmd := exec.Command(argv[0], argv[1:]...)
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOWORK=off")
	if said, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", strings.Join(argv, " "), err, said)
	}
	return nil
}
