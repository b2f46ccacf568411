// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bufio"
	"fmt"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"refdesk/cluster/lib/testenv"
)

const (
	libraryPhone   = "+12025550100"
	kannelPassword = "kannel-password"
)

// kannelBase ends in the smsbox group, which refdesk's instructions continue.
const kannelBase = `group = core
admin-port = %d
admin-interface = 127.0.0.1
admin-password = unused
smsbox-port = %d
smsbox-interface = 127.0.0.1

group = smsc
smsc = fake
smsc-id = fake
port = %d
our-host = 127.0.0.1
connect-allow-ip = 127.0.0.1

group = smsbox
bearerbox-host = 127.0.0.1
sendsms-port = %d
sendsms-interface = 127.0.0.1
`

var ucs2 = unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)

// kannel runs Debian's Kannel, and plays the phones behind its fake SMSC.
type kannel struct {
	t    *testing.T
	port int // the first of four
	smsc net.Conn
	sent byte

	mu    sync.Mutex
	lines []string
}

func newKannel(t *testing.T) *kannel {
	testenv.Integration(t)
	testenv.NeedRealClock(t)
	if _, err := os.Stat("/usr/sbin/bearerbox"); err != nil {
		testenv.SkipMissing(t, "kannel is not installed")
	}
	return &kannel{t: t, port: testenv.Ports(t, 4)}
}

func (k *kannel) sendURL() string { return fmt.Sprint("http://127.0.0.1:", k.port+3) }

// start runs Kannel with the configuration that `refdesk sms add` printed, but with faster retries.
func (k *kannel) start(printed string) {
	instructions := printed[strings.Index(printed, "# Add"):strings.Index(printed, "Next:")]
	config := fmt.Sprintf(kannelBase, k.port, k.port+1, k.port+2, k.port+3) +
		strings.NewReplacer("PASSWORD", kannelPassword, "http-queue-delay = 5", "http-queue-delay = 1").Replace(instructions)
	file := filepath.Join(k.t.TempDir(), "kannel.conf")
	if err := os.WriteFile(file, []byte(config), 0o600); err != nil {
		k.t.Fatal(err)
	}

	k.run("bearerbox", file, k.port+1)
	k.run("smsbox", file, k.port+3)
	k.connectCarrier()
}

// connectCarrier brings the fake SMSC online.
func (k *kannel) connectCarrier() {
	smsc := k.dial(k.port + 2)
	k.smsc = smsc

	var wg sync.WaitGroup
	wg.Go(func() {
		for lines := bufio.NewScanner(smsc); lines.Scan(); {
			k.mu.Lock()
			k.lines = append(k.lines, lines.Text())
			k.mu.Unlock()
		}
	})
	k.t.Cleanup(func() {
		_ = smsc.Close()
		wg.Wait()
	})
}

// run starts a daemon and waits for its port. It does not connect, because bearerbox would take the
// connection for an smsbox.
func (k *kannel) run(program, config string, port int) {
	cmd := testenv.Command("/usr/sbin/"+program, "-v", "2", config)
	cmd.Stderr = k.t.Output()
	if err := cmd.Start(); err != nil {
		k.t.Fatal(err)
	}
	k.t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})

	testenv.Eventually(k.t, program+" listens", func() bool {
		sockets, _ := os.ReadFile("/proc/net/tcp")
		return strings.Contains(string(sockets), fmt.Sprintf(":%04X 00000000:0000 0A", port))
	})
}

func (k *kannel) dial(port int) (conn net.Conn) {
	err := testenv.Poll(func() (err error) {
		conn, err = net.Dial("tcp", fmt.Sprint("127.0.0.1:", port))
		return err
	})
	if err != nil {
		k.t.Fatal(err)
	}
	return conn
}

// text sends a text from a phone: in UCS-2 if it is not ASCII, and otherwise in segments, last first.
func (k *kannel) text(from, text string) {
	if strings.ContainsFunc(text, func(r rune) bool { return r > 127 }) {
		encoded, _ := ucs2.NewEncoder().String(text)
		fmt.Fprintln(k.smsc, from, libraryPhone, "ucs2", url.QueryEscape(encoded))
		return
	}
	if len(text) <= 160 {
		fmt.Fprintln(k.smsc, from, libraryPhone, "text", text)
		return
	}

	k.sent++
	parts := slices.Collect(slices.Chunk([]byte(text), 153))
	for i, part := range slices.Backward(parts) {
		header := []byte{5, 0, 3, k.sent, byte(len(parts)), byte(i + 1)}
		fmt.Fprintln(k.smsc, from, libraryPhone, "udh-text", url.QueryEscape(string(header)), string(part))
	}
}

// received joins all segments that a phone got, in the order of their headers.
func (k *kannel) received(phone string, inUCS2 bool) string {
	k.mu.Lock()
	defer k.mu.Unlock()

	var segments [][2]string
	for _, line := range k.lines {
		rest, ok := strings.CutPrefix(line, libraryPhone+" "+phone+" ")
		if !ok {
			continue
		}

		kind, body, _ := strings.Cut(rest, " ")
		header := ""
		if kind == "udh" {
			header, body, _ = strings.Cut(body, " data ")
			header, _ = url.QueryUnescape(header)
		}
		if kind != "text" {
			body, _ = url.QueryUnescape(body)
		}
		segments = append(segments, [2]string{header, body})
	}

	slices.SortStableFunc(segments, func(a, b [2]string) int { return strings.Compare(a[0], b[0]) })
	text := ""
	for _, segment := range segments {
		text += segment[1]
	}
	if inUCS2 {
		text, _ = ucs2.NewDecoder().String(text)
	}
	return text
}
