// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
)

// Dovecot is a running Dovecot with the mailboxes desk, alice and bob. Each password is the name
// followed by "pw".
type Dovecot struct {
	t          testing.TB
	Dir        string
	IMAP, LMTP int    // ports
	AuthSocket string // for Postfix
	Cert, Key  string // PEM files
	Trust      *tls.Config
	conf       string
	uid, gid   int // of the mailboxes' owner
	dropped    int
}

// StartDovecot starts Dovecot, with settings appended to its configuration.
func StartDovecot(t testing.TB, settings ...string) *Dovecot {
	t.Helper()
	needServer(t, "dovecot", "/usr/lib/dovecot/lmtp", "/usr/lib/dovecot/imap") // from dovecot-lmtpd and dovecot-imapd
	d := &Dovecot{t: t, Dir: tempDir(t), IMAP: testenv.Ports(t, 1), LMTP: testenv.Ports(t, 1)}
	d.AuthSocket = filepath.Join(d.Dir, "run", "auth-postfix")
	d.conf = filepath.Join(d.Dir, "dovecot.conf")

	cert := testenv.NewCertificate(t, "localhost")
	d.Cert = filepath.Join(d.Dir, "cert.pem")
	d.Key = filepath.Join(d.Dir, "key.pem")
	d.Trust = cert.Client("")
	write(t, d.Cert, string(cert.PEM))
	write(t, d.Key, string(cert.KeyPEM))

	owner, err := user.Lookup("mail") // an account that every Debian has
	if err != nil {
		testenv.SkipMissing(t, "there is no user called mail")
	}

	d.uid, d.gid = mustAtoi(t, owner.Uid), mustAtoi(t, owner.Gid)
	d.chown(os.Mkdir(filepath.Join(d.Dir, "mail"), 0o755), filepath.Join(d.Dir, "mail"))
	d.SetPassword("desk", "deskpw")
	write(t, d.conf, d.config(settings))
	testenv.Finally(t, "sh", "-c", `read -r group <"$0" && kill -s KILL -- "-$group"`, filepath.Join(d.Dir, "run", "master.pid"))
	t.Cleanup(d.Stop)
	d.Start()
	return d
}

// SetPassword sets one mailbox's password and resets the others to their defaults.
func (d *Dovecot) SetPassword(box, password string) {
	d.t.Helper()
	var users strings.Builder
	for _, name := range []string{"desk", "alice", "bob"} {
		its := name + "pw"
		if name == box {
			its = password
		}
		fmt.Fprintf(&users, "%s:{PLAIN}%s:%d:%d::%s::\n", name, its, d.uid, d.gid, filepath.Join(d.Dir, "mail", name))
	}

	write(d.t, filepath.Join(d.Dir, "users"), users.String())
}

// RenameFolder renames a folder, as a user might in an email client.
func (d *Dovecot) RenameFolder(box, from, to string) {
	d.t.Helper()
	dir := func(folder string) string {
		return filepath.Join(d.Dir, "mail", box, "."+strings.ReplaceAll(folder, "/", "."))
	}
	check(d.t, os.Rename(dir(from), dir(to)))
}

// config returns the content of dovecot.conf.
func (d *Dovecot) config(settings []string) string {
	lines := []string{
		"base_dir = " + filepath.Join(d.Dir, "run"), "state_dir = " + filepath.Join(d.Dir, "run"), "log_path = " + filepath.Join(d.Dir, "dovecot.log"),
		"listen = 127.0.0.1", "protocols = imap lmtp", "first_valid_uid = 1", "disable_plaintext_auth = no", "auth_mechanisms = plain login",
		"ssl = yes", "ssl_cert = <" + d.Cert, "ssl_key = <" + d.Key,
		"auth_username_format = %Ln", "recipient_delimiter = +", "lmtp_save_to_detail_mailbox = no",
		"mail_location = maildir:" + filepath.Join(d.Dir, "mail") + "/%n",
		"passdb {\n  driver = passwd-file\n  args = scheme=PLAIN username_format=%n " + filepath.Join(d.Dir, "users") + "\n}",
		"userdb {\n  driver = passwd-file\n  args = username_format=%n " + filepath.Join(d.Dir, "users") + "\n}",
		"namespace inbox {\n  inbox = yes\n  separator = /\n  mailbox Sent {\n    auto = create\n    special_use = \\Sent\n  }\n}",
		fmt.Sprintf("service imap-login {\n  inet_listener imap {\n    port = %d\n  }\n  inet_listener imaps {\n    port = 0\n  }\n}", d.IMAP),
		fmt.Sprintf("service lmtp {\n  inet_listener lmtp {\n    address = 127.0.0.1\n    port = %d\n  }\n}", d.LMTP),
		"service auth {\n  unix_listener auth-postfix {\n    mode = 0666\n  }\n}",
		"service anvil {\n  unix_listener anvil {\n    mode = 0600\n  }\n}",
	}
	return strings.Join(append(lines, settings...), "\n") + "\n"
}

// Stop stops Dovecot and is idempotent. It kills the whole process group, because a graceful
// shutdown leaves IDLE connections open.
func (d *Dovecot) Stop() {
	file := filepath.Join(d.Dir, "run", "master.pid")
	data, err := os.ReadFile(file)
	if err != nil {
		return
	}

	group := mustAtoi(d.t, strings.TrimSpace(string(data)))
	_ = syscall.Kill(group, syscall.SIGTERM) // the master tidies up
	testenv.Eventually(d.t, "dovecot ends", func() bool {
		_, err := os.Stat(file)
		return err != nil
	})

	_ = syscall.Kill(-group, syscall.SIGKILL)                             // what is left of it, if anything is
	testenv.Eventually(d.t, "dovecot's sockets are closed", func() bool { // or the next one finds them in use, and ends
		open, _ := os.ReadFile("/proc/net/unix") // a system without that list doesn't wait
		return !strings.Contains(string(open), d.Dir+"/")
	})
}

// Start starts Dovecot, initially or after Stop.
func (d *Dovecot) Start() {
	d.t.Helper()
	run(d.t, "dovecot", "-c", d.conf)
	waitForGreeting(d.t, d.IMAP)
	waitForGreeting(d.t, d.LMTP)
}

// Mails returns the raw messages in a folder ("" = INBOX), oldest first.
func (d *Dovecot) Mails(box, folder string) (mails []string) {
	d.t.Helper()

	// Key by the unique part of the name, since a file that Dovecot renames can be seen twice.
	texts := map[string]string{}
	d.eachFile(box, folder, func(path string) error {
		data, err := os.ReadFile(path)
		if err == nil {
			unique, _, _ := strings.Cut(filepath.Base(path), ":")
			texts[unique] = string(data)
		}
		return err
	})

	byAge := func(a, b string) int {
		return cmp.Or(slices.Compare(maildirTime(a), maildirTime(b)), strings.Compare(a, b))
	}
	for _, name := range slices.SortedFunc(maps.Keys(texts), byAge) {
		mails = append(mails, texts[name])
	}
	return mails
}

// MakeUnreadable takes away Dovecot's permission to read the messages that are now in a folder.
func (d *Dovecot) MakeUnreadable(box, folder string) {
	d.t.Helper()
	d.eachFile(box, folder, func(path string) error { return os.Chmod(path, 0) })
}

// eachFile calls visit at least once for each message file in a folder. Dovecot can rename a file at
// any time, to move it from new to cur or to set a flag, so the walk starts again if one has gone.
func (d *Dovecot) eachFile(box, folder string, visit func(path string) error) {
	d.t.Helper()
	dir := filepath.Join(d.Dir, "mail", box)
	if folder != "" {
		dir = filepath.Join(dir, "."+strings.ReplaceAll(folder, "/", "."))
	}

	for _, sub := range []string{"new", "cur"} {
		paths, err := filepath.Glob(filepath.Join(dir, sub, "*"))
		check(d.t, err)
		for _, path := range paths {
			err := visit(path)
			if errors.Is(err, fs.ErrNotExist) {
				d.eachFile(box, folder, visit)
				return
			}
			check(d.t, err)
		}
	}
}

// maildirTime parses the unpadded seconds and microseconds in a name such as
// "1797727275.M99P1.host".
func maildirTime(name string) []int {
	var second, micro int
	_, _ = fmt.Sscanf(name, "%d.M%d", &second, &micro) // names from Drop have another format
	return []int{second, micro}
}

// Drop writes messages directly to a Maildir. box is a mailbox name or the path of a folder in it.
func (d *Dovecot) Drop(box string, mails ...string) {
	d.t.Helper()
	dir := filepath.Join(d.Dir, "mail", box)
	for _, sub := range []string{"..", "", "tmp", "new", "cur"} {
		d.chown(os.MkdirAll(filepath.Join(dir, sub), 0o755), filepath.Join(dir, sub))
	}

	for _, m := range mails {
		d.dropped++
		name := fmt.Sprintf("%d.%d.test", time.Now().UnixNano(), d.dropped)
		tmp := filepath.Join(dir, "tmp", name)
		d.chown(os.WriteFile(tmp, []byte(m), 0o644), tmp)
		check(d.t, os.Rename(tmp, filepath.Join(dir, "new", name)))
	}
}

// chown transfers path to the mailbox owner. It fails the test if err, from creating path, is not
// nil.
func (d *Dovecot) chown(err error, path string) {
	d.t.Helper()
	check(d.t, errors.Join(err, os.Chown(path, d.uid, d.gid)))
}

// Forget deletes a mailbox's indexes, which forces a new UIDVALIDITY and new UIDs.
func (d *Dovecot) Forget(box string) {
	d.t.Helper()
	for _, pattern := range []string{"dovecot-uidlist", "dovecot.index*", "dovecot-uidvalidity*"} {
		names, err := filepath.Glob(filepath.Join(d.Dir, "mail", box, pattern))
		check(d.t, err)
		for _, n := range names {
			check(d.t, os.Remove(n))
		}
	}
}

func mustAtoi(t testing.TB, s string) int {
	t.Helper()
	n, err := strconv.Atoi(s)
	check(t, err)
	return n
}
