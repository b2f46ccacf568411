// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"database/sql"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	_ "modernc.org/sqlite" // several clients keep their messages in it

	"refdesk/cluster/lib/testenv"
)

// Desktop is a virtual X display for graphical clients, with a window manager, a session bus, a
// home directory, and a trust store that holds only the desk's CA.
type Desktop struct {
	folder // the home directory
	certs  string
	env    []string
	output lockedBuffer // stdout and stderr of all programs
}

// sessionBus is a D-Bus configuration that activates no services, which isolates tests from the
// host's desktop.
const sessionBus = `<busconfig>
<type>session</type>
<listen>unix:path=%s</listen>
<auth>EXTERNAL</auth>
<policy context="default">
<allow send_destination="*" eavesdrop="true"/>
<allow eavesdrop="true"/>
<allow own="*"/>
</policy>
</busconfig>
`

// openDesktop starts a Desktop that closes with the test. A failed test leaves a screenshot.
func openDesktop(tb testing.TB, login Login) *Desktop {
	tb.Helper()
	// make e2e-desktop installs these.
	xvfb := requireProgram(tb, "Xvfb", "openbox", "dbus-daemon", "gdbus", "xdotool", "xclip", "import", "unshare")
	d := &Desktop{folder: newUnprivilegedFolder(tb)}
	runtime := newUnprivilegedFolder(tb)
	d.certs = d.writeTrustStore(login)
	d.env = []string{
		"PATH=/usr/bin:/bin", "LC_ALL=C.UTF-8", "HOME=" + d.dir,
		"XDG_CONFIG_HOME=" + d.file("config"), "XDG_DATA_HOME=" + d.file("data"),
		"XDG_CACHE_HOME=" + d.file("cache"), "XDG_RUNTIME_DIR=" + runtime.dir, "NO_AT_BRIDGE=1",
	}

	numbers, number, err := os.Pipe()
	check(tb, err)
	defer numbers.Close()
	x := d.command(xvfb, "-displayfd", "3", "-screen", "0", "1100x760x24", "-nolisten", "tcp")
	x.ExtraFiles = []*os.File{number}
	d.start(x)
	number.Close()

	var display int
	if _, err := fmt.Fscan(numbers, &display); err != nil {
		tb.Fatalf("the X server has no display: %v: %s", err, d.output.String())
	}

	bus := runtime.file("bus")
	d.env = append(d.env, fmt.Sprintf("DISPLAY=:%d", display), "DBUS_SESSION_BUS_ADDRESS=unix:path="+bus)
	conf := d.write("bus.conf", fmt.Sprintf(sessionBus, bus))
	d.start(d.command("dbus-daemon", "--nofork", "--config-file", conf))
	waitUntil(d.tb, func() bool { return exists(bus) }, func() string { return "no session bus: " + d.output.String() })
	d.start(d.command("openbox"))
	return d
}

// run starts a client, which sees the desktop's certificates instead of the machine's.
func (d *Desktop) run(argv ...string) {
	d.tb.Helper()
	d.start(testenv.Command("unshare", withTrustStore(d.certs, slices.Concat(asNobody(), argv))...))
	d.tb.Cleanup(func() {
		if d.tb.Failed() {
			picture := filepath.Join(os.TempDir(), "refdesk-"+filepath.Base(argv[0])+".png")
			_, err := d.tool("import", "-window", "root", picture)
			d.tb.Logf("the screen is in %s (error: %v)", picture, err)
		}
	})
}

// withTrustStore returns the unshare arguments that run argv with certs mounted over
// /etc/ssl/certs.
func withTrustStore(certs string, argv []string) []string {
	args := []string{"--mount"}
	if os.Geteuid() != 0 {
		args = append(args, "--map-root-user")
	}
	return slices.Concat(args, []string{"sh", "-c", `mount --bind "$0" /etc/ssl/certs && exec "$@"`, certs}, argv)
}

// command returns a command that runs as the desktop's user.
func (d *Desktop) command(name string, args ...string) *exec.Cmd {
	argv := slices.Concat(asNobody(), []string{name}, args)
	return testenv.Command(argv[0], argv[1:]...)
}

// start starts a program that belongs to the desktop.
func (d *Desktop) start(cmd *exec.Cmd) {
	d.tb.Helper()
	cmd.Env = d.env
	cmd.Dir = d.dir
	cmd.Stdout = &d.output
	cmd.Stderr = &d.output
	startBackground(d.tb, cmd, endGrace)
}

// tool runs a program that controls the desktop, and returns its output.
func (d *Desktop) tool(name string, args ...string) (string, error) {
	cmd := d.command(name, args...)
	cmd.Env = d.env
	cmd.Dir = d.dir
	return output(cmd)
}

// waitWindow waits until a window with a title is open and has the focus.
func (d *Desktop) waitWindow(title string) {
	d.tb.Helper()
	waitUntil(d.tb, func() bool {
		out, err := d.tool("xdotool", "getactivewindow", "getwindowname")
		return err == nil && strings.Contains(out, title)
	}, func() string { return "no window " + title })
}

// enterUntilSent presses Enter until sent returns one more item. Clients ignore Enter until they
// have processed the input.
func (d *Desktop) enterUntilSent(sent func() []string, failure string) {
	d.tb.Helper()
	before := len(sent())
	waitUntil(d.tb, func() bool {
		if len(sent()) > before {
			return true
		}
		d.key("Return")
		return false
	}, func() string { return failure })
}

// key presses a key, by its name in xdotool.
func (d *Desktop) key(name string) {
	d.tb.Helper()
	d.xdotool("key", name)
}

// xdotool controls the mouse, the keyboard or windows.
func (d *Desktop) xdotool(args ...string) string {
	d.tb.Helper()
	out, err := d.tool("xdotool", args...)
	check(d.tb, err)
	return out
}

// paste inserts a text at the cursor.
func (d *Desktop) paste(text string) {
	d.tb.Helper()
	clip := d.command("xclip", "-selection", "clipboard") // keeps running until the clipboard changes
	clip.Env = d.env
	clip.Stdin = strings.NewReader(text)
	if err := clip.Run(); err != nil {
		d.tb.Fatalf("xclip: %v", err)
	}
	d.key("ctrl+v")
}

// database opens a client's SQLite database, even while the client runs.
func (d *Desktop) database(name string) *sql.DB {
	d.tb.Helper()
	file := d.file(name)
	if !exists(file) {
		d.write(name, "") // an empty database, owned by the client's user
	}

	db, err := sql.Open("sqlite", "file:"+file+"?_pragma=busy_timeout(5000)")
	check(d.tb, err)
	d.tb.Cleanup(func() { _ = db.Close() })
	return db
}

// queryStrings runs a single-column query.
func (d *Desktop) queryStrings(db *sql.DB, query string, args ...any) []string {
	d.tb.Helper()
	rows, err := db.Query(query, args...)
	check(d.tb, err)
	defer rows.Close()

	var got []string
	for rows.Next() {
		var text string
		check(d.tb, rows.Scan(&text))
		got = append(got, text)
	}

	check(d.tb, rows.Err())
	return got
}

// exec runs a statement in a database.
func (d *Desktop) exec(db *sql.DB, query string, args ...any) {
	d.tb.Helper()
	_, err := db.Exec(query, args...)
	check(d.tb, err)
}
