// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"os"
	"testing"
	"time"
)

// Where the package keeps the configuration, and the files for web servers.
const (
	serviceFile = "/var/lib/refdesk/refdesk.toml"
	nginxFile   = "/usr/share/doc/refdesk/docs/proxy/nginx.conf"
)

// TestPackageTroubles breaks a packaged desk behind nginx in several ways. `refdesk status` must name
// each problem and clear it after the fix.
func TestPackageTroubles(t *testing.T) {
	file := os.Getenv("REFDESK_PACKAGE")
	if file == "" {
		t.Skip("make package-test names the package")
	}
	s := boot(t, newDebian(t, "systemd-sysv", "nginx", "openssl", "slapd"))
	s.install(file)
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(s.runLine("", "journalctl --unit=refdesk --lines=30 --output=cat; ls -l /var/lib/refdesk/data"))
		}
	})
	s.runLine("", "echo 'hosts: files' >>/etc/nsswitch.conf; sed -i '/^hosts:.*dns/d' /etc/nsswitch.conf; echo 127.0.0.1 localhost >/etc/hosts")
	s.runLine("", "mkdir -p /etc/letsencrypt/live/desk.willowmere.lan && cd /etc/letsencrypt/live/desk.willowmere.lan && "+
		"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=desk -keyout privkey.pem -out fullchain.pem 2>/dev/null")
	s.runLine("", willowmereSite+" | sed 's/listen 443/listen 127.0.0.1:443/' >/etc/nginx/conf.d/refdesk.conf; systemctl restart nginx")
	s.runLine("Desk created", "refdesk init /var/lib/refdesk --access proxy --url https://desk.willowmere.lan --cluster 127.0.0.1:7400 && cp "+serviceFile+" /good.toml")
	s.trouble("systemctl enable --quiet --now refdesk", "There is no DNS record for desk.willowmere.lan",
		"echo 127.0.0.1 desk.willowmere.lan staff.desk.willowmere.lan files.desk.willowmere.lan >>/etc/hosts")

	const mend = "cat /good.toml >" + serviceFile + "; "
	write := func(lines string) string { return "printf '" + lines + "' >>" + serviceFile + "; " }
	loud := write(`[log]\nlevel = "loud"\n`)
	s.trouble(loud+"! systemctl reload refdesk && systemctl show --property=StatusText refdesk | grep log.level", "The last reload failed", mend+"systemctl reload refdesk")
	s.trouble(loud+"! systemctl restart refdesk", "log.level: must be debug", mend+"systemctl restart refdesk")
	s.trouble("systemctl stop refdesk; chown -R root: /var/lib/refdesk/data; ! systemctl start refdesk", "run chown -R refdesk: /var/lib/refdesk/data",
		"chown -R refdesk: /var/lib/refdesk/data; systemctl restart refdesk")
	s.trouble("sed -i 's/127.0.0.1:8080/127.0.0.1:80/' "+serviceFile+"; ! systemctl restart refdesk", "127.0.0.1:80 is in use by another program", mend+"systemctl restart refdesk")

	s.runLine("", "mkdir /backups; "+write(`[backup]\ndir = "/backups"\n`))
	s.assertFails("run install -d -o refdesk -m 700 /backups", "refdesk check")
	s.trouble("install -d -o refdesk -m 700 /backups; systemctl reload refdesk", "add ReadWritePaths=/backups",
		`mkdir /etc/systemd/system/refdesk.service.d; printf '[Service]\nReadWritePaths=/backups\n' >/etc/systemd/system/refdesk.service.d/backups.conf; `+
			"systemctl daemon-reload; systemctl restart refdesk")
	s.trouble("chown root: /backups", "/backups can't be written (permission denied)", "chown refdesk: /backups")

	// The directory needs a user, because status reports one without any.
	const base = `"$(slapcat | sed -n '1s/dn: //p')"`
	s.runLine("", `systemctl stop slapd; printf 'dn: uid=bea,%s\nobjectClass: inetOrgPerson\nuid: bea\ncn: Bea Ruiz\nsn: Ruiz\n' `+base+
		" | runuser -u openldap -- slapadd && systemctl start slapd")
	s.runLine("", write(`[ldap]\nurl = "ldap://127.0.0.1"\nallow_plain_text_off_loopback = true\nbase = "'`+base+`'"\n`)+"systemctl restart refdesk; refdesk status")
	s.trouble("systemctl kill --signal=STOP slapd", "Nobody can sign in with their directory password", "systemctl kill --signal=CONT slapd")

	const post = "systemd-run --quiet --unit=post --service-type=notify refdesk serve -c /srv/post/refdesk.toml"
	s.runLine("", "refdesk init /srv/post --domain willowmere.lan --http 127.0.0.1:8090 --xmpp '' --set mail.listen=127.0.0.1:2525") // a second desk takes the mail
	s.runLine("", post+" && refdesk dept add help --dir /srv/post && systemctl stop post")
	s.runLine("", write(`[mail]\nserver = "127.0.0.1:2525"\ntls = "none"\n`)+"systemctl reload refdesk")
	s.names("refdesk staff invite admin --email help@willowmere.lan", "the mail server can't be reached")
	s.assertFails("has stopped", "systemctl restart refdesk; refdesk status")
	s.cures(post)

	s.threeNodesBehindNginx()
}

// willowmereSite is a command that prints the nginx configuration of the test desk.
const willowmereSite = `sed 's/desk\.example/desk.willowmere.lan/g' ` + nginxFile

// threeNodesBehindNginx adds two nodes that have no web server at first. In the end, patrons find a node when the first one is gone.
func (s system) threeNodesBehindNginx() {
	s.t.Helper()
	s.names("for i in 1 2; do echo 127.0.1.$i n$i.desk.willowmere.lan >>/etc/hosts; "+
		"refdesk join $(refdesk token) /srv/n$i --id n$i --cluster 127.0.1.$i:7400 --http 127.0.1.$i:8080 --xmpp '' --url https://n$i.desk.willowmere.lan && "+
		"systemd-run --quiet --unit=n$i refdesk serve -c /srv/n$i/refdesk.toml; done", "n2 says: Patrons can't move to n2")
	s.cures("for i in 1 2; do " + willowmereSite + ` | sed "/^map/,/^}/d; s/listen \(443\|80\)/listen 127.0.1.$i:\1/; s/127.0.0.1:8080/127.0.1.$i:8080/; ` +
		`s/server_name /&n$i.desk.willowmere.lan /" >/etc/nginx/conf.d/n$i.conf; done; systemctl restart nginx`)
	s.runLine("", "systemctl kill --signal=KILL refdesk; systemctl stop refdesk")
	s.until("200 OK", `printf 'GET /readyz HTTP/1.0\r\nHost: n1.desk.willowmere.lan\r\n\r\n' | openssl s_client -quiet -connect n1.desk.willowmere.lan:443`)
}

// trouble runs a line that breaks something, and one that mends it.
func (s system) trouble(cause, want, cure string) {
	s.t.Helper()
	s.names(cause, want)
	s.cures(cure)
}

// names runs a line, and waits until the status names what it has broken.
func (s system) names(cause, want string) {
	s.t.Helper()
	s.runLine("", cause)
	began := time.Now()
	s.until(want, "refdesk status")
	s.t.Logf("after %v: %s", time.Since(began).Round(time.Second), s.runLine(want, "! refdesk status"))
}

// cures runs a line, and waits until the status has no problems.
func (s system) cures(cure string) {
	s.t.Helper()
	s.runLine("", "systemctl reset-failed refdesk; "+cure) // systemd counts starts, and allows fewer in ten seconds than a test makes
	began := time.Now()
	s.until("all is well", "refdesk status && echo all is well")
	s.t.Logf("forgotten after %v", time.Since(began).Round(time.Second))
}
