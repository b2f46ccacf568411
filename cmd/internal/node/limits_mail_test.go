// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"strings"
	"testing"

	"github.com/emersion/go-smtp"

	"refdesk/cluster/lib/testenv"
)

func TestIncomingMailSizeLimit(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()

	assertLimits(t, []sizeLimit{{"email", 40 << 20, func(n int) error {
		header := "From: ada@patron.test\r\nSubject: Scan\r\nContent-Type: application/octet-stream\r\n\r\n"
		line := letters(898) + "\r\n"
		size := n - len(header)
		message := header + letters(size%len(line)) + strings.Repeat(line, size/len(line))

		client, err := smtp.Dial(d.cfg.Mail.Listen)
		d.must(err)
		defer client.Close()
		return client.SendMail("ada@patron.test", []string{department + "@desk.test"}, strings.NewReader(message))
	}}})
}
