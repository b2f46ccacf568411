// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
)

// Behind a reverse proxy, XMPP clients get the self-issued certificate until the admin sets another.
func TestSetupAsksForATrustedXMPPCertificate(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t, fmt.Sprintf("xmpp.listen=:%d", testenv.Ports(t, 1)))
	d.setUpLibrary()

	_, task, _ := strings.Cut(d.staffPage("/setup", nil), "<strong>XMPP clients</strong>")
	task, _, _ = strings.Cut(task, "</li>")
	for _, want := range []string{">to do<", "own CA", "configuration#topic-certificate-files"} {
		if !strings.Contains(task, want) {
			t.Errorf("got %s, want %q in it", task, want)
		}
	}
}

func TestSetupOfXMPPIsNotDoneAfterAFailedOrder(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t, fmt.Sprintf("xmpp.listen=:%d", testenv.Ports(t, 1)),
		"tls.acme.email=it@library.test", "tls.acme.directory=https://"+testenv.FreeAddr(t)+"/directory")
	d.setUpLibrary()

	err := testenv.Poll(func() error {
		_, task, _ := strings.Cut(d.staffPage("/setup", nil), "<strong>XMPP clients</strong>")
		task, _, _ = strings.Cut(task, "</li>")
		if !strings.Contains(task, ">to do<") {
			t.Fatalf("got %s, want the step to do", task)
		}
		if want := "above says why"; !strings.Contains(task, want) {
			return fmt.Errorf("got %s, want %q in it", task, want)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestPagesSayThatXMPPIsLocalOnly(t *testing.T) {
	testenv.SkipIfShort(t)
	listen := testenv.FreeAddr(t)
	d := newAgingDesk(t, "xmpp.listen="+listen)
	d.setUpLibrary()

	if page := d.staffPage("/setup", nil); !strings.Contains(page, "listens only on "+listen) {
		t.Errorf("the checklist doesn't name %s: %s", listen, page)
	}

	for _, path := range []string{"/welcome", "/devices"} {
		if page := d.staffPage(path, nil); !strings.Contains(page, "xmpp.listen") {
			t.Errorf("%s: got no advice to set xmpp.listen: %s", path, page)
		}
	}
}
