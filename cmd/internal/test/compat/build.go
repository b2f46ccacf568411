// SPDX-License-Identifier: Apache-2.0

package compat

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
)

// Binary returns the path of a release's refdesk binary, or skips the test if this run does not build
// that release. The binary is compiled on first use and kept in the user's cache directory, so callers
// must not modify it.
func Binary(t testing.TB, repository string, r Release) string {
	t.Helper()
	require(t, repository, r, wholeRelease)

	path, err := build(repository, r)
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// Source is like Binary, but returns a temporary copy of the release's source, ready to compile.
func Source(t testing.TB, repository string, r Release) string {
	t.Helper()
	require(t, repository, r, wholeRelease)

	source, err := unpack(repository, r, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return source
}

// BuildLastRelease is like Binary for the last release, and needs no test.
func BuildLastRelease(repository string) (string, error) { return build(repository, LastRelease()) }

func build(repository string, r Release) (string, error) {
	return cached(r.Commit, func(workDir, binary string) error {
		source, err := unpack(repository, r, workDir)
		if err != nil {
			return err
		}
		return compileRelease(r, source, "./cmd/refdesk", binary)
	})
}

// cached returns the path of the cached binary for key, calling build if there is none. The key
// must identify all inputs of the build. Only one build runs at a time, also across processes, because
// concurrent ones would each compile the dependencies that the releases share.
func cached(key string, build func(workDir, binary string) error) (string, error) {
	cacheDir, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	dir := filepath.Join(cacheDir, "refdesk-releases")
	path := filepath.Join(dir, key)
	if _, err := os.Stat(path); err == nil {
		return path, nil
	}

	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", err
	}
	lock, err := os.Open(dir)
	if err != nil {
		return "", err
	}
	defer lock.Close()
	if err := syscall.Flock(int(lock.Fd()), syscall.LOCK_EX); err != nil {
		return "", err
	}
	if _, err := os.Stat(path); err == nil {
		return path, nil
	}

	workDir, err := os.MkdirTemp(dir, "build-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(workDir)

	binary := filepath.Join(workDir, "binary")
	if err := build(workDir, binary); err != nil {
		return "", fmt.Errorf("build %s: %w", key, err)
	}
	return path, os.Rename(binary, path)
}

// unpack extracts the source of a release below dir, ready to compile, and returns its path.
func unpack(repository string, r Release, dir string) (string, error) {
	source, err := filepath.Abs(filepath.Join(dir, r.Commit))
	if err != nil {
		return "", err
	}
	if err := os.MkdirAll(source, 0o755); err != nil {
		return "", err
	}

	archive := source + ".tar"
	if err := run("git", "-C", repository, "archive", "-o", archive, r.Commit); err != nil {
		return "", err
	}
	if err := run("tar", "-xf", archive, "-C", source); err != nil {
		return "", err
	}
	return source, substituteRaft(source)
}

// substituteRaft replaces hashicorp/raft v1.8.0, which the oldest releases require, with the
// version that the project uses. It edits go.mod before any module is resolved, so v1.8.0 is
// never downloaded.
func substituteRaft(source string) error {
	goMod, err := os.ReadFile(filepath.Join(source, "go.mod"))
	if err != nil {
		return err
	}
	if !bytes.Contains(goMod, []byte("github.com/hashicorp/raft v1.8.0")) {
		return nil
	}

	err = run("go", "-C", source, "mod", "edit",
		"-require=github.com/hashicorp/raft@v1.7.3",
		"-require=github.com/hashicorp/go-metrics@v0.5.4")
	if err != nil {
		return err
	}

	// Loading the packages adds the missing checksums to go.sum.
	return run("go", "-C", source, "list", "-mod=mod", "-deps", "./cmd/refdesk")
}

// Compile builds a main package of a source tree, such as ./cmd/refdesk, as a static binary. It
// uses the same compiler flags as the Makefile, so that the dependencies are already in the cache.
func Compile(source, pkg, binary string, flags ...string) error {
	build := []string{"go", "-C", source, "build", "-trimpath", "-ldflags=-s", "-gcflags=all=-dwarf=false"}
	return run(slices.Concat(build, flags, []string{"-o", binary, pkg})...)
}

// compileRelease is Compile for a release's source. Without inlining, its own packages compile in about
// 40% less time. The last release keeps it, because benchmarks measure that binary.
func compileRelease(r Release, source, pkg, binary string) error {
	if r == LastRelease() {
		return Compile(source, pkg, binary)
	}
	return Compile(source, pkg, binary, "-gcflags=./...=-dwarf=false -l")
}

// run runs a build step. It replaces the caller's GOFLAGS, because flags such as -race or -overlay
// must not affect a cached binary. An empty value would fall back to what `go env -w` has set.
func run(argv ...string) error {
	cmd := exec.Command(argv[0], argv[1:]...)
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOWORK=off", "GOGC=400", "GOFLAGS=-buildvcs=false")

	if output, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", strings.Join(argv, " "), err, output)
	}
	return nil
}
