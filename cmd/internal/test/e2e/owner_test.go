// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"errors"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// serviceUser is nobody's number on the machines that run this.
const serviceUser = 52901

// The service user owns all of the desk's files, even if root runs init or serve. Commands find the
// desk in the working directory.
func TestServiceDirectory(t *testing.T) {
	t.Parallel()
	testenv.Integration(t)

	if os.Getuid() != 0 {
		t.Skip("only root can be another user")
	}
	lib, err := os.MkdirTemp("", "refdesk-lib-")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(lib) })
	program := filepath.Join(lib, "refdesk")
	if out, err := testenv.Command("sh", "-c", `chmod 755 "$0" && install -m 755 "$1" "$2"`, lib, demotest.Binary(t), program).CombinedOutput(); err != nil {
		t.Fatalf("installing the binary: %v\n%s", err, out)
	}
	base := testenv.Ports(t, 5)
	port := func(i int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(base+i)) }
	as := func(user uint32, in string, args ...string) *exec.Cmd {
		cmd := testenv.Command(program, args...)
		cmd.Dir = in
		cmd.SysProcAttr.Credential = &syscall.Credential{Uid: user, Gid: user}
		return cmd
	}
	owned := func(maker, dir string) {
		t.Helper()
		err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
			if err != nil {
				return err
			}
			info, err := d.Info()
			if err != nil {
				return err
			}
			if owner, ok := info.Sys().(*syscall.Stat_t); !ok || owner.Uid != serviceUser || owner.Gid != serviceUser {
				t.Errorf("made by %s: %s belongs to %d", maker, path, owner.Uid)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	for name, user := range map[string]uint32{"itself": serviceUser, "root": 0} {
		dir := filepath.Join(lib, name)
		if err := errors.Join(os.Mkdir(dir, 0o750), os.Chown(dir, serviceUser, serviceUser)); err != nil {
			t.Fatal(err)
		}
		if out, err := as(user, lib, "init", dir, "--http", port(0), "--xmpp", port(1)).CombinedOutput(); err != nil {
			t.Fatalf("init by %s: %v, %s", name, err, out)
		}
		owned(name, dir)
	}
	dir := filepath.Join(lib, "root")
	var log bytes.Buffer
	serve := func(user uint32) *exec.Cmd {
		t.Helper()
		node := as(user, dir, "serve")
		node.Stdout, node.Stderr = &log, &log
		if err := node.Start(); err != nil {
			t.Fatal(err)
		}
		if err := readyAt(port(0)); err != nil {
			t.Errorf("it doesn't serve: %v", err)
		}
		return node
	}
	byRoot := serve(0) // somebody wants to see what it says
	if err := errors.Join(byRoot.Process.Signal(syscall.SIGTERM), byRoot.Wait()); err != nil {
		t.Error(err)
	}
	owned("root's node", dir)
	node := serve(serviceUser)
	if out, err := as(0, dir, "staff", "list").CombinedOutput(); err != nil || !strings.Contains(string(out), "admin") {
		t.Errorf("root asks for the staff: %v, %s", err, out)
	}
	if out, err := as(serviceUser+1, lib, "staff", "list", "--dir", dir).CombinedOutput(); err == nil || !strings.Contains(string(out), "use sudo") {
		t.Errorf("somebody else asks for the staff: %v, %s", err, out)
	}
	_ = node.Process.Signal(syscall.SIGTERM)
	if err := node.Wait(); err != nil {
		t.Errorf("the node ends with %v; it said %s", err, log.String())
	}
}
