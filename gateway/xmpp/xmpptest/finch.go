// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"refdesk/cluster/testenv"
)

// FindFinch says where finch is, if there is what drives it.
func FindFinch() (path string, ok bool) {
	for _, p := range []string{"dbus-daemon", "gdbus", "unshare"} {
		if _, ok := program(p); !ok {
			return "", false
		}
	}
	return program("finch")
}

// Finch is the client of that name, signed in, on a screen of its own.
type Finch struct {
	*Terminal
	purple
}

// StartFinch signs in over STARTTLS, checking the server's certificate, and waits until it is online. It ends with the test.
func StartFinch(tb testing.TB, login Login) *Finch {
	tb.Helper()
	path := need(tb, "finch, dbus-daemon or gdbus", FindFinch)
	host, port := login.hostPort(tb)
	home, err := os.MkdirTemp("", "finch-") // the name of the bus has to be short
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() { _ = os.RemoveAll(home) })
	write := func(dir string, files map[string]string) string {
		dir = filepath.Join(home, dir)
		err := os.Mkdir(dir, 0o700)
		for name, text := range files {
			if err == nil {
				err = os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600)
			}
		}
		if err != nil {
			tb.Fatal(err)
		}
		return dir
	}
	certs := write("certs", certificates(tb, login))
	f := &Finch{purple: purple{tb: tb, name: "finch", dir: write("purple", purpleFiles(login, host, port, "finch", "gnt-purple")), login: login}}

	bus := filepath.Join(home, "bus")
	conf := filepath.Join(write("conf", map[string]string{"bus.conf": fmt.Sprintf(sessionBus, bus)}), "bus.conf")
	daemon := testenv.Command("dbus-daemon", "--nofork", "--config-file", conf)
	if err := daemon.Start(); err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() {
		_ = daemon.Process.Kill()
		_ = daemon.Wait()
	})
	until(tb, func() bool { _, err := os.Stat(bus); return err == nil }, func() string { return "no session bus" })
	env := []string{"HOME=" + home, "DBUS_SESSION_BUS_ADDRESS=unix:path=" + bus}
	f.Terminal = openTerminal(tb, env, append([]string{"unshare"}, trusting(certs, []string{path, "-c", f.dir})...))
	startPurple(&f.purple, func(program string, args ...string) (string, error) {
		cmd := testenv.Command(program, args...)
		cmd.Env = append(env, "PATH=/usr/bin:/bin", "LC_ALL=C.UTF-8")
		out, err := cmd.CombinedOutput()
		if err != nil {
			err = fmt.Errorf("%s %q: %w: %s", program, args, err, out)
		}
		return string(out), err
	})
	return f
}
