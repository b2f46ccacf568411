// SPDX-License-Identifier: Apache-2.0

package config

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

func tempFile(t *testing.T, content string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestEveryKeyHasItsOwnVariable(t *testing.T) {
	for _, key := range Keys() {
		key = strings.Replace(key, ".ID.", ".n1.", 1)
		if got, fromFile := envKey(EnvName(key)); got != key || fromFile {
			t.Errorf("%s: got %q (from a file: %v), want %q", EnvName(key), got, fromFile, key)
		}
	}
}

func TestEnvOverridesFile(t *testing.T) {
	got, unknown, err := ReadWithEnv(tempFile(t, "[desk]\nname = 'Old'\n[backup]\nkeep = 3"), []string{
		`REFDESK_DESK_NAME='t Hoekje "Oost"`,
		"REFDESK_BACKUP_KEEP=",
		"REFDESK_XMPP_LISTEN=",
		"REFDESK_CLOCK_TYPING=12s",
		"REFDESK_HTTP_SITES=https://a.example, https://b.example",
		"REFDESK_ALARM_TARGETS_FILE=" + tempFile(t, "\ufeffntfy https://n.example/a,b\r\n\r\n#maps mail a@b.example\r\n"),
		"REFDESK_TLS_CERT_FILE=/certs/cert.pem",
		"REFDESK_TLS_KEY_FILE=/certs/key.pem",
		"REFDESK_SERVICE_HOST=192.0.2.1",
	})
	if err != nil || len(unknown) > 0 {
		t.Fatalf("got %v and %v, want no problems", err, unknown)
	}

	want := Default()
	want.Desk.Dir = got.Desk.Dir
	want.Desk.Name = `'t Hoekje "Oost"`
	want.Backup.Keep = 3
	want.XMPP.Listen = ""
	want.Clocks["typing"] = Duration{12 * time.Second}
	want.HTTP.Sites = []string{"https://a.example", "https://b.example"}
	want.Alarm.Targets = []string{"ntfy https://n.example/a,b", "#maps mail a@b.example"}
	want.TLS = TLS{Cert: "/certs/cert.pem", Key: "/certs/key.pem"}
	if keys := Differences(&got, &want); len(keys) > 0 {
		t.Errorf("%v differ: got %+v, want %+v", keys, got, want)
	}
}

func TestEnvProblemsNameTheVariable(t *testing.T) {
	for environ, want := range map[string]string{
		"REFDESK_BACKUP_KEEP=many":                     "REFDESK_BACKUP_KEEP: backup.keep: write a whole number",
		"REFDESK_LOG_LEVEL=loud":                       "REFDESK_LOG_LEVEL: log.level:",
		"REFDESK_BACKUPS_DIR=/b":                       "did you mean REFDESK_BACKUP_DIR?",
		"REFDESK_MAIL_PASSWORD=x":                      "did you mean REFDESK_MAIL_PASSWORD_FILE?",
		"REFDESK_DESK_NAME=a REFDESK_DESK_NAME_FILE=b": "REFDESK_DESK_NAME is set too",
		"REFDESK_DESK_NAME_FILE=" + tempFile(t, " \n"): "is empty",

		"REFDESK_DESK_NAME_FILE=" + tempFile(t, strings.Repeat("x", maxFileSize+1)): "larger than 1 MiB",
	} {
		_, unknown, err := ReadWithEnv(tempFile(t, "[desk]"), strings.Fields(environ))
		if got := fmt.Sprint(err, unknown); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", environ, got, want)
		}
	}
}

func TestClockAlias(t *testing.T) {
	c, unknown, err := ParseKnown("f", []byte("[clock]\ntyping = '9s'\nundo = '0s'\nheld = true"), "clock.list=1m")
	if err != nil || len(unknown) != 2 {
		t.Fatalf("got %v and %v, want only two warnings", err, unknown)
	}

	want := []string{"clocks.list", "clocks.typing"}
	if got := Differences(&c, new(Default())); !slices.Equal(got, want) {
		t.Errorf("got changes to %v, want %v", got, want)
	}
}

func TestDataDirOfBrokenFile(t *testing.T) {
	got, err := DataDir(tempFile(t, "[desk]\ndir = '/srv/desk'\n[log]\nlevel = loud"), nil)
	if got != "/srv/desk" || err != nil {
		t.Errorf("got %q, %v, want /srv/desk", got, err)
	}
}

func TestCommentedWritesListWithDefault(t *testing.T) {
	c := Default()
	c.OIDC.Scopes = []string{"groups"}
	if _, err := c.EncodeWithComments(); err != nil {
		t.Error(err)
	}
}

func FuzzEnvSetsOnlyItsKey(f *testing.F) {
	for _, seed := range []string{"", `a"b\`, "x\n[log]\nlevel='debug'", "\xff"} {
		f.Add(seed)
	}

	f.Fuzz(func(t *testing.T, value string) {
		values, _, _ := FromEnv([]string{"REFDESK_DESK_NAME=" + value, "REFDESK_HTTP_SITES=" + value})
		for _, e := range values {
			c := Default()
			err := Set(&c, e.Override())
			changed := strings.Join(Differences(&c, new(Default())), " ")
			if err != nil || (changed != "" && changed != e.Key) {
				t.Errorf("%q: got %v and changes to %q, want a change to %s only", value, err, changed, e.Key)
			}
		}
	})
}

func TestKubernetesServiceLinksAreIgnored(t *testing.T) {
	values, unknown, err := FromEnv([]string{
		"REFDESK_PORT=tcp://192.0.2.1:443",
		"REFDESK_XMPP_PORT=tcp://192.0.2.1:5222",
		"REFDESK_XMPP_PORT_5222_TCP=tcp://192.0.2.1:5222",
		"REFDESK_XMPP_PORT_5222_TCP_ADDR=192.0.2.1",
		"REFDESK_CLUSTER_SERVICE_HOST=192.0.2.2",
		"REFDESK_MAIL_SERVICE_PORT=25",
		"REFDESK_MAIL_SERVICE_PORT_SMTP=25",
		"REFDESK_HTTP_PORT=8080", // an admin's guess at http.listen
	})
	if err != nil || len(values) > 0 || len(unknown) != 1 || unknown[0].Key != "REFDESK_HTTP_PORT" {
		t.Errorf("got %v, %v, %v; want only REFDESK_HTTP_PORT reported", values, unknown, err)
	}
}
