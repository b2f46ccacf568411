// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime/multipart"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/web/webtest"
)

// webClient is an HTTP client that resolves *.localhost to loopback.
type webClient struct {
	t      testing.TB
	client *http.Client
}

func newWebClient(t testing.TB) *webClient {
	t.Helper()
	return newWebClientAt(t, "127.0.0.1")
}

// newWebClientAt comes from another address of this machine.
func newWebClientAt(t testing.TB, from string) *webClient {
	t.Helper()
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	stay := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	s := &webClient{t, &http.Client{Jar: jar, Timeout: timeout, CheckRedirect: stay, Transport: &http.Transport{
		DialContext: func(ctx context.Context, network, addr string) (net.Conn, error) {
			_, port, err := net.SplitHostPort(addr)
			if err != nil {
				return nil, err
			}
			d := &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}}
			return d.DialContext(ctx, network, net.JoinHostPort("127.0.0.1", port))
		},
	}}}
	t.Cleanup(s.client.CloseIdleConnections)
	return s
}

// nodeURL returns the URL of path on node n, under the given virtual host.
func nodeURL(n demotest.Node, host, path string) string {
	u, err := url.Parse(n.HTTP)
	if err != nil {
		return err.Error()
	}
	return "http://" + net.JoinHostPort(host, u.Port()) + path
}

func (s *webClient) do(r *http.Request, err error) (*http.Response, []byte) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
	res, err := s.client.Do(r)
	if err != nil {
		s.t.Fatal(err)
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if err != nil {
		s.t.Fatal(err)
	}
	return res, body
}

func (s *webClient) get(url string) []byte {
	s.t.Helper()
	res, body := s.do(http.NewRequestWithContext(s.t.Context(), http.MethodGet, url, nil))
	if res.StatusCode != http.StatusOK {
		s.t.Fatalf("GET %s = %s, want 200:\n%.300s", url, res.Status, body)
	}
	return body
}

// signIn signs a member of staff in on a node's pages.
func (s *webClient) signIn(n demotest.Node, who demotest.Operator) {
	s.t.Helper()
	account, _, _ := strings.Cut(who.JID, "@")
	res, err := s.client.PostForm(nodeURL(n, "staff.localhost", "/sign-in"), url.Values{"username": {account}, "password": {who.WebPassword}})
	if err != nil {
		s.t.Fatal(err)
	}
	if res.Body.Close(); res.StatusCode != http.StatusSeeOther {
		s.t.Fatalf("sign in: %s", res.Status)
	}
}

// sentFile is the desk's answer to an upload.
type sentFile struct {
	Seq  uint64 `json:"seq"`
	File string `json:"file"`
}

// upload posts a file, retrying until it is accepted. Uploads may be unavailable just after
// startup.
func (s *webClient) upload(r *runningDemo, address, token, id, name string, content []byte) (status int, got sentFile) {
	s.t.Helper()
	var body bytes.Buffer
	m := multipart.NewWriter(&body)
	err := m.WriteField("id", id)
	if err == nil {
		var w io.Writer
		if w, err = m.CreateFormFile("file", name); err == nil {
			_, err = w.Write(content)
		}
	}
	if err = errors.Join(err, m.Close()); err != nil {
		s.t.Fatal(err)
	}
	r.Until("the desk takes "+name, func() error {
		req, err := http.NewRequestWithContext(s.t.Context(), http.MethodPost, address, bytes.NewReader(body.Bytes()))
		if err != nil {
			return err
		}
		req.Header.Set("Content-Type", m.FormDataContentType())
		req.Header.Set("Accept", "application/json")
		if token != "" {
			req.Header.Set("Authorization", "Bearer "+token)
		}
		res, answer := s.do(req, nil)
		if status = res.StatusCode; status >= 300 {
			return fmt.Errorf("%s %s", res.Status, answer)
		}
		return json.Unmarshal(answer, &got)
	})
	return status, got
}

func TestFilesOnOneNode(t *testing.T) { files(t, 1) }

func TestFilesOnThreeNodes(t *testing.T) {
	testenv.SkipIfShort(t)
	files(t, 3)
}

var fileLink = regexp.MustCompile(`<a class="file" href="([^"]+)"`)

// files sends a picture and a PDF to staff on another node, and one back. Then the node that took them is killed.
func files(t *testing.T, nodes int) {
	t.Parallel()
	r := start(t, nodes)
	first, last := r.Nodes[0], r.Nodes[nodes-1]
	phone := newWriter(t, r.Desk, "ana", "1", nodes-1)
	phone.signIn(t)
	r.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, first.HTTP) })
	p := demotest.NewPatron([]string{first.HTTP}, 0)
	if err := p.Open(t.Context(), "reference", "What is this mountain?"); err != nil {
		t.Fatal(err)
	}
	if err := phone.post(t.Context(), "desk@"+r.ChatDomain, p.Chat); err != nil {
		t.Fatal(err)
	}

	s := newWebClient(t)
	picture, thesis, answer := webtest.Picture(1200), append([]byte("%PDF-1.7\n"), make([]byte, 5<<20)...), append([]byte("%PDF-1.7\n"), make([]byte, 1<<20)...)
	rand.Read(thesis[9:])
	rand.Read(answer[9:])
	calls := "/api/v1/chats/" + p.Chat + "/files"
	_, f1 := s.upload(r, first.HTTP+calls, p.Opening["token"], "f1", "mountain.png", picture)
	_, f2 := s.upload(r, first.HTTP+calls, p.Opening["token"], "f2", "Diplomarbeit – خريطة.pdf", thesis)

	// Staff read them on another node, and send one back there.
	s.signIn(last, r.Operator(t, "ana"))
	chat := nodeURL(last, "staff.localhost", "/chats/"+p.Chat)
	var links [][][]byte
	r.Until("staff see two files", func() error {
		// A node that follows may learn a moment later who has signed in.
		res, page := s.do(http.NewRequestWithContext(t.Context(), http.MethodGet, chat, nil))
		if links = fileLink.FindAllSubmatch(page, -1); len(links) != 2 {
			return fmt.Errorf("%s, %d files", res.Status, len(links))
		}
		return nil
	})
	for i, want := range [][]byte{picture, thesis} {
		if got := s.get(string(links[i][1])); !bytes.Equal(got, want) {
			t.Errorf("staff get %d bytes that are not the patron's %d", len(got), len(want))
		}
	}
	s.upload(r, chat+"/files", "", "answer-01", "the answer.pdf", answer)
	told := func(n demotest.Node) []demotest.Event {
		t.Helper()
		var found []demotest.Event
		r.Until("the patron is told of three files", func() error {
			events, err := p.History(t.Context(), n.HTTP)
			found = slices.DeleteFunc(events, func(e demotest.Event) bool { return e.Kind != "file" })
			if err == nil && len(found) != 3 {
				err = fmt.Errorf("%d files", len(found))
			}
			return err
		})
		return found
	}
	if e := told(first)[2]; e.From != "staff" || !bytes.Equal(s.get(e.File), answer) {
		t.Errorf("the patron gets something else: %+v", e)
	}
	if nodes == 1 {
		return
	}

	// Everything is there without the node that took it, and the same upload once more is the same.
	r.Kill(0)
	for _, n := range r.Nodes[1:] {
		for i, want := range [][]byte{picture, thesis, answer} {
			if got := s.get(told(n)[i].File); !bytes.Equal(got, want) {
				t.Errorf("node %s has %d bytes of file %d, which has %d", n.ID, len(got), i, len(want))
			}
		}
	}
	for id, was := range map[string]sentFile{"f1": f1, "f2": f2} {
		name, content := "mountain.png", picture
		if id == "f2" {
			name, content = "Diplomarbeit – خريطة.pdf", thesis
		}
		status, again := s.upload(r, last.HTTP+calls, p.Opening["token"], id, name, content)
		one, err := url.Parse(was.File)
		two, errTwo := url.Parse(again.File)
		if err != nil || errTwo != nil || status != http.StatusOK || again.Seq != was.Seq || one.Path != two.Path {
			t.Errorf("%s again: %d %+v, first %+v", id, status, again, was)
		}
	}
	told(last)
}
