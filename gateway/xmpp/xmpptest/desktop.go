// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	_ "modernc.org/sqlite" // several clients keep their messages in it

	"refdesk/cluster/testenv"
)

// Desktop is a virtual screen with everything that a graphical program expects. It has a window manager, a session bus, a home,
// and a certificate store in which the desk's authority is the only one.
type Desktop struct {
	tb   testing.TB
	home string
	env  []string
	said lockedBuffer // what the programs print
}

// FindDesktop reports whether a Desktop can be started here; path is that of its X server.
func FindDesktop() (path string, ok bool) {
	for _, p := range []string{"openbox", "dbus-daemon", "gdbus", "xdotool", "xclip", "import", "unshare"} {
		if _, ok := program(p); !ok {
			return "", false
		}
	}
	return program("Xvfb")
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
	xvfb := need(tb, "Xvfb, or what else `make e2e-desktop` installs,", FindDesktop)
	d := &Desktop{tb: tb, home: shortDir(tb)} // a test's own folder may lie where only its user gets
	runtime := shortDir(tb)                   // the names of sockets have to be short
	d.env = []string{
		"PATH=/usr/bin:/bin", "LC_ALL=C.UTF-8", "HOME=" + d.home, "XDG_CONFIG_HOME=" + d.home + "/config", "XDG_DATA_HOME=" + d.home + "/data",
		"XDG_CACHE_HOME=" + d.home + "/cache", "XDG_RUNTIME_DIR=" + runtime, "NO_AT_BRIDGE=1",
	}
	for name, authority := range certificates(tb, login) {
		d.write("certs/"+name, authority)
	}

	numbers, number, err := os.Pipe()
	if err != nil {
		tb.Fatal(err)
	}
	defer numbers.Close()
	x := d.command(xvfb, "-displayfd", "3", "-screen", "0", "1100x760x24", "-nolisten", "tcp")
	x.ExtraFiles = []*os.File{number}
	d.start(x)
	number.Close()
	var display int
	if _, err := fmt.Fscan(numbers, &display); err != nil {
		tb.Fatalf("the X server has no display: %v: %s", err, d.said.String())
	}
	bus := filepath.Join(runtime, "bus")
	d.env = append(d.env, fmt.Sprintf("DISPLAY=:%d", display), "DBUS_SESSION_BUS_ADDRESS=unix:path="+bus)
	conf := d.write("bus.conf", fmt.Sprintf(sessionBus, bus))
	d.start(d.command("dbus-daemon", "--nofork", "--config-file", conf))
	d.until(func() bool { _, err := os.Stat(bus); return err == nil }, func() string { return "no session bus: " + d.said.String() })
	d.start(d.command("openbox"))
	return d
}

// shortDir creates a folder with a short name for the user under whom clients run. It is deleted when the test ends.
func shortDir(tb testing.TB) string {
	tb.Helper()
	dir, err := os.MkdirTemp("", "refdesk")
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() { _ = os.RemoveAll(dir) })
	give(tb, dir)
	return dir
}

// until waits until cond is true. Graphical programs are slow on a busy machine, above all when they start.
func (d *Desktop) until(cond func() bool, describe func() string) {
	d.tb.Helper()
	if !poll(Timeout, cond) {
		d.tb.Fatalf("after %s: %s", Timeout, describe())
	}
}

// folderOf creates the folders of a file in the home, and returns the file's path.
func (d *Desktop) folderOf(name string) string {
	d.tb.Helper()
	dir := d.home
	for part := range strings.SplitSeq(filepath.Dir(name), "/") {
		dir = filepath.Join(dir, part)
		if err := os.MkdirAll(dir, 0o700); err != nil {
			d.tb.Fatal(err)
		}
		give(d.tb, dir)
	}
	return filepath.Join(d.home, name)
}

// write writes a file in the home and returns its path.
func (d *Desktop) write(name, text string) string {
	d.tb.Helper()
	file := d.folderOf(name)
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		d.tb.Fatal(err)
	}
	give(d.tb, file)
	return file
}

// copyOf copies a file into the home, where the client may read it, and returns the copy's path.
func (d *Desktop) copyOf(path string) string {
	d.tb.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		d.tb.Fatal(err)
	}
	return d.write(filepath.Join("files", filepath.Base(path)), string(text))
}

// asNobody returns the start of a command line that runs a program as a user without any rights. Some clients don't start for
// root.
func asNobody() []string {
	if os.Geteuid() != 0 {
		return nil
	}
	id := strconv.Itoa(nobody)
	return []string{"setpriv", "--reuid=" + id, "--regid=" + id, "--clear-groups", "--"}
}

// give makes files belong to the user under whom clients run.
func give(tb testing.TB, files ...string) {
	tb.Helper()
	for _, f := range files {
		if os.Geteuid() != 0 {
			return
		}
		if err := os.Chown(f, nobody, nobody); err != nil {
			tb.Fatal(err)
		}
	}
}

// run starts a client, which sees the desktop's certificates instead of the machine's.
func (d *Desktop) run(argv ...string) {
	d.tb.Helper()
	d.start(testenv.Command("unshare", trusting(filepath.Join(d.home, "certs"), slices.Concat(asNobody(), argv))...))
	d.tb.Cleanup(func() {
		if d.tb.Failed() {
			d.tb.Logf("the screen of %s is in %s", filepath.Base(argv[0]), d.Picture(filepath.Join(os.TempDir(), "refdesk-"+filepath.Base(argv[0])+".png")))
		}
	})
}

// certificates returns the files of a folder of certificates in which the desk's authority is the only one.
func certificates(tb testing.TB, login Login) map[string]string {
	tb.Helper()
	authority, err := os.ReadFile(login.CA)
	if err != nil {
		tb.Fatal(err)
	}
	return map[string]string{"ca-certificates.crt": string(authority), "desk.pem": string(authority)} // programs read either the one or all others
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
	cmd.Env, cmd.Dir, cmd.Stdout, cmd.Stderr = d.env, d.home, &d.said, &d.said
	if err := cmd.Start(); err != nil {
		d.tb.Fatal(err)
	}
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = cmd.Wait()
	}()
	d.tb.Cleanup(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		endProcess(cmd.Process, endGrace)
		<-ended
	})
}

// tool runs a program that controls the desktop, and returns its output.
func (d *Desktop) tool(name string, args ...string) (string, error) {
	cmd := d.command(name, args...)
	cmd.Env, cmd.Dir = d.env, d.home
	out, err := cmd.CombinedOutput()
	if err != nil {
		err = fmt.Errorf("%s %s: %w: %s", name, strings.Join(args, " "), err, out)
	}
	return string(out), err
}

// window waits until a window with a title is open and has the focus.
func (d *Desktop) window(title string) {
	d.tb.Helper()
	d.until(func() bool {
		out, err := d.tool("xdotool", "getactivewindow", "getwindowname")
		return err == nil && strings.Contains(out, title)
	}, func() string { return "no window " + title })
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
	if err != nil {
		d.tb.Fatal(err)
	}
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

// Picture saves a screenshot as a PNG file, and returns the file's name or the reason why there is none.
func (d *Desktop) Picture(file string) string {
	if _, err := d.tool("import", "-window", "root", file); err != nil {
		return err.Error()
	}
	return file
}

// database opens a database of a program, which may be running.
func (d *Desktop) database(name string) *sql.DB {
	d.tb.Helper()
	file := d.folderOf(name)
	if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) {
		d.write(name, "") // which is an empty database, and the user's
	}
	db, err := sql.Open("sqlite", "file:"+file+"?_pragma=busy_timeout(5000)")
	if err != nil {
		d.tb.Fatal(err)
	}
	d.tb.Cleanup(func() { _ = db.Close() })
	return db
}

// texts returns the one column of a query.
func (d *Desktop) texts(db *sql.DB, query string, args ...any) []string {
	d.tb.Helper()
	rows, err := db.Query(query, args...)
	if err != nil {
		d.tb.Fatal(err)
	}
	defer rows.Close()
	var got []string
	for rows.Next() {
		var text string
		if err := rows.Scan(&text); err != nil {
			d.tb.Fatal(err)
		}
		got = append(got, text)
	}
	if err := rows.Err(); err != nil {
		d.tb.Fatal(err)
	}
	return got
}
