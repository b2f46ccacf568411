// SPDX-License-Identifier: Apache-2.0

package main

import (
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/nodetest"
)

func TestEmptyFlagsClearOrWarn(t *testing.T) {
	runCommand := serveNewDesk(t)
	secret := filepath.Join(t.TempDir(), "secret")
	nodetest.WriteFile(t, secret, []byte("secret"))
	values := strings.NewReplacer("''", "", "_", " ", "SECRET", secret, "OLD", testenv.FreeAddr(t), "NEW", testenv.FreeAddr(t))
	execute := func(line string) (code int, stdout, stderr string) {
		args := strings.Fields(line)
		for i, arg := range args {
			args[i] = values.Replace(arg)
		}
		return runCommand(args...)
	}

	execute("dept add maps")
	testenv.Eventually(t, "the feature level allows SMS", func() bool {
		code, _, _ := execute("sms add +1_202_555_0100 --gateway kannel --url http://OLD --department maps --secret-file SECRET")
		return code == 0
	})

	const ignored = " is empty, so it was ignored"
	for _, c := range []struct {
		line           string
		code           int
		stdout, stderr string // expected parts
	}{
		{"mail add help@desk.test --server OLD --password-file SECRET", 0, "", ""},
		{"mail set help --imap-password-file SECRET", 0, "Changed", ""},
		{"mail set help --server NEW --password-file SECRET", 1, "", "IMAP password again"},
		{"mail set help --imap-password-file ''", 0, "Changed", ""},
		{"mail set help --server NEW --password-file SECRET --user ''", 0, "Changed", "--user" + ignored},
		{"mail set help --server ''", 2, "", "--server" + ignored},
		{"mail set help --relay ''", 0, "Changed", ""},
		{"mail add app@desk.test --departments maps --server OLD --app --client x --token-url http://OLD " +
			"--client-secret-file SECRET --client-secret-ends 2099-01-01", 0, "", ""},
		{"mail set app --client-secret-ends ''", 0, "Changed", ""},
		{"staff add bea --name Bea_Ruiz --public-name Librarian --role ''", 0, "", "--role" + ignored},
		{"staff set bea --name ''", 0, "Bea Ruiz", "--name" + ignored},
		{"staff set bea --public-name '' --email ''", 0, "", ""},
		{"staff invite bea --show --email ''", 0, "", "--email" + ignored},
		{"sms set +12025550100 --daily-cap _", 0, "", "--daily-cap" + ignored},
		{"sms set +12025550100 --display '' --auto-reply ''", 0, "", ""},
		{"api-key add reports --scopes tickets:read --expires ''", 0, "expires on", "--expires" + ignored},
		{"dept set maps --public-name ''", 0, "", ""},
		{"dept field maps topic --pre-chat --options Fines,Loans --route Fines --to maps", 0, "Fines (to maps)", ""},
		{"dept field maps topic --pre-chat --route Fines --to '' --assign '' --tag ''", 0, "Fines, Loans", ""},
		{"dept field maps topic --pre-chat --tag ''", 0, "", "--tag" + ignored},
	} {
		code, stdout, stderr := execute(c.line)
		warnsAsExpected := strings.Contains(stderr, ignored) == strings.Contains(c.stderr, ignored)
		if code != c.code || !strings.Contains(stdout, c.stdout) || !strings.Contains(stderr, c.stderr) || !warnsAsExpected {
			t.Errorf("%s: got %d, %q, %q, want %d, %q, %q", c.line, code, stdout, stderr, c.code, c.stdout, c.stderr)
		}
	}
}
