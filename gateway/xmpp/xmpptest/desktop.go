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

	"refdesk/cluster/testenv"
)

// Desktop is a virtual screen with everything that a graphical program expects. It has a window manager, a session bus, a home,
// and a certificate store in which the desk's authority is the only one.
type Desktop struct {
	folder // the home
	certs  string
	env    []string
	said   lockedBuffer // what the programs print
}

// sessionBus starts no services: nothing of the machine's own desktop takes part.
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

// openDesktop starts a Desktop. It is closed when the test ends; if the test has failed, it leaves a picture of the screen.
func openDesktop(tb testing.TB, login Login) *Desktop {
	tb.Helper()
	xvfb := program(tb, "Xvfb", "openbox", "dbus-daemon", "gdbus", "xdotool", "xclip", "import", "unshare") // make e2e-desktop installs them
	d, runtime := &Desktop{folder: nobodysFolder(tb)}, nobodysFolder(tb)
	d.certs = d.trust(login)
	d.env = []string{
		"PATH=/usr/bin:/bin", "LC_ALL=C.UTF-8", "HOME=" + d.dir, "XDG_CONFIG_HOME=" + d.file("config"), "XDG_DATA_HOME=" + d.file("data"),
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
		tb.Fatalf("the X server has no display: %v: %s", err, d.said.String())
	}
	bus := runtime.file("bus")
	d.env = append(d.env, fmt.Sprintf("DISPLAY=:%d", display), "DBUS_SESSION_BUS_ADDRESS=unix:path="+bus)
	conf := d.write("bus.conf", fmt.Sprintf(sessionBus, bus))
	d.start(d.command("dbus-daemon", "--nofork", "--config-file", conf))
	until(d.tb, func() bool { return exists(bus) }, func() string { return "no session bus: " + d.said.String() })
	d.start(d.command("openbox"))
	return d
}

// run starts a client, which sees the desktop's certificates instead of the machine's.
func (d *Desktop) run(argv ...string) {
	d.tb.Helper()
	d.start(testenv.Command("unshare", trusting(d.certs, slices.Concat(asNobody(), argv))...))
	d.tb.Cleanup(func() {
		if d.tb.Failed() {
			picture := filepath.Join(os.TempDir(), "refdesk-"+filepath.Base(argv[0])+".png")
			_, err := d.tool("import", "-window", "root", picture)
			d.tb.Logf("the screen is in %s (error: %v)", picture, err)
		}
	})
}

// trusting returns the arguments of unshare for running a program that sees the certificates in a folder instead of the
// machine's.
func trusting(certs string, argv []string) []string {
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
	cmd.Env, cmd.Dir, cmd.Stdout, cmd.Stderr = d.env, d.dir, &d.said, &d.said
	background(d.tb, cmd, endGrace)
}

// tool runs a program that controls the desktop, and returns its output.
func (d *Desktop) tool(name string, args ...string) (string, error) {
	cmd := d.command(name, args...)
	cmd.Env, cmd.Dir = d.env, d.dir
	return output(cmd)
}

// window waits until a window with a title is open and has the focus.
func (d *Desktop) window(title string) {
	d.tb.Helper()
	until(d.tb, func() bool {
		out, err := d.tool("xdotool", "getactivewindow", "getwindowname")
		return err == nil && strings.Contains(out, title)
	}, func() string { return "no window " + title })
}

// enterUntilSent presses Enter until there is one more of what sent returns: clients take their time before there is something to send, and
// send nothing without it.
func (d *Desktop) enterUntilSent(sent func() []string, otherwise string) {
	d.tb.Helper()
	before := len(sent())
	until(d.tb, func() bool {
		if len(sent()) > before {
			return true
		}
		d.key("Return")
		return false
	}, func() string { return otherwise })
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
	clip := d.command("xclip", "-selection", "clipboard") // goes on in the background until something else is copied
	clip.Env, clip.Stdin = d.env, strings.NewReader(text)
	if err := clip.Run(); err != nil {
		d.tb.Fatalf("xclip: %v", err)
	}
	d.key("ctrl+v")
}

// database opens a database of a program, which may be running.
func (d *Desktop) database(name string) *sql.DB {
	d.tb.Helper()
	file := d.file(name)
	if !exists(file) {
		d.write(name, "") // which is an empty database, and the user's
	}
	db, err := sql.Open("sqlite", "file:"+file+"?_pragma=busy_timeout(5000)")
	check(d.tb, err)
	d.tb.Cleanup(func() { _ = db.Close() })
	return db
}

// texts returns the one column of a query.
func (d *Desktop) texts(db *sql.DB, query string, args ...any) []string {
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
