// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"mime/multipart"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/xmpp/xmpptest"
)

var webAddress = regexp.MustCompile(`https?://\S+`)

// Patrons and XMPP clients exchange files, even if the upload reaches a different node than the XMPP
// stream. A client without HTTP upload uses the !upload page.
func TestFilesOfXMPPClients(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 3)
	ben := onSlixmpp{xmpptest.StartSlixmpp(t, r.Login("ben", 0))}
	bot := "desk@" + r.ChatDomain
	ida := demotest.NewPatron([]string{r.Nodes[1].HTTP}, 0)
	r.Until("somebody is there", func() error { return ida.Open(t.Context(), "reference", "Have you the form?") })
	ben.waitMessage(bot, xmpptest.Ring(ida.Chat))
	ben.Say(bot, ida.Chat)
	chat := "c" + ida.Chat + "@" + r.ChatDomain
	ben.waitMessage(chat, "Have you the form?")

	form := filepath.Join(t.TempDir(), "form.txt")
	if err := os.WriteFile(form, []byte("Name: …\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	phone := r.Login("ben", 1)
	phone.Proxy = proxyTo(t, r.Nodes[2].HTTPS)
	xmpptest.SendFile(t, phone, form, chat)
	r.hasFile(ida, "form.txt", "Name: …\n")

	address := "/api/v1/chats/" + ida.Chat + "/files"
	if status, answer := r.sendFile(t, 1, ida.Nodes[0]+address, ida.Opening["token"], "filled in.txt", "Name: Ida\n"); status != http.StatusCreated {
		t.Fatalf("the patron's file: %d %s", status, answer)
	}
	ben.waitMessage(chat, "File: filled in.txt (10 bytes)")
	got := ben.waitMessage(chat, "/filled%20in.txt")
	if status, body := r.fetch(t, 0, got); status != http.StatusOK || body != "Name: Ida\n" {
		t.Errorf("GET %s = %d %q, want 200 and the patron's file", got, status, body)
	}

	ben.Say(chat, "!upload")
	page := webAddress.FindString(ben.waitMessage(chat, "/upload/"))
	if status, body := r.fetch(t, 1, page); status != http.StatusOK || !strings.Contains(body, `type="file"`) {
		t.Fatalf("the page of !upload: %d %s", status, body)
	}
	if status, body := r.sendFile(t, 2, page, "", "receipt.txt", "Paid.\n"); status != http.StatusOK || !strings.Contains(body, "receipt.txt") {
		t.Fatalf("the page of !upload, sent: %d %s", status, body)
	}
	r.hasFile(ida, "receipt.txt", "Paid.\n")
	ben.waitMessage(chat, "Sent. File: receipt.txt")
	if status, _ := r.sendFile(t, 0, page, "", "another.txt", "Once more.\n"); status != http.StatusConflict {
		t.Errorf("a second file by the same page: %d", status)
	}
}

func TestXMPPFileInTicketIsErasedWithPatron(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 1)
	ben := onSlixmpp{xmpptest.StartSlixmpp(t, r.Login("ben", 0))}
	bot := "desk@" + r.ChatDomain
	ben.Say(bot, "ticket #reference ida@patron.test Your form")
	number := lastMatch(t, ticketNumber, ben.waitMessage(bot, "You have created ticket"))
	thread := "t" + number + "@" + r.ChatDomain

	form := filepath.Join(t.TempDir(), "form.txt")
	if err := os.WriteFile(form, []byte("Name: Ida\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	phone := r.Login("ben", 0)
	phone.Proxy = proxyTo(t, r.HTTPS)
	xmpptest.SendFile(t, phone, form, thread)
	ben.Wait("the end of the uploader's session", func(e xmpptest.Event) bool { return e.Type == "unavailable" && strings.Contains(e.JID, "sendxmpp") })

	for _, step := range [][2]string{
		{"Dear Ida,", "Your signature will be added"},
		{"Note that it needs a signature.", "Not added"},
		{"!send", "1 message that you typed was not added"},
		{"!1", "2 lines"},
		{"!reply", "with form.txt:"},
		{"!send", "with 1 file"},
	} {
		ben.Say(thread, step[0])
		ben.waitMessage(thread, step[1])
	}

	if out := runOnFirstNode(t, r, "erase", "--person", "ida@patron.test", "--yes"); !strings.Contains(out, "1 file") {
		t.Errorf("got %q, want the file erased", out)
	}
}

// proxyTo returns the address of a proxy that takes every connection to one server.
func proxyTo(t *testing.T, server string) string {
	t.Helper()
	there, err := url.Parse(server)
	if err != nil {
		t.Fatal(err)
	}
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, q *http.Request) {
		to, err := net.Dial("tcp", there.Host)
		if err != nil || q.Method != http.MethodConnect {
			t.Errorf("%s by way of the proxy: %v", q.Method, err)
			return
		}
		defer to.Close()
		from, _, err := http.NewResponseController(w).Hijack()
		if err != nil {
			t.Error(err)
			return
		}
		defer from.Close()
		_, _ = io.WriteString(from, "HTTP/1.1 200 OK\r\n\r\n")
		back := make(chan struct{})
		go func() {
			defer close(back)
			_, _ = io.Copy(from, to)
			from.Close()
		}()
		_, _ = io.Copy(to, from)
		to.Close()
		<-back
	}))
	t.Cleanup(proxy.Close)
	return proxy.URL
}

// hasFile waits until a patron has a file, and reads it at every node.
func (r *runningDemo) hasFile(p *demotest.Patron, name, content string) {
	r.T.Helper()
	var file string
	r.Until("the patron has "+name, func() error {
		_, answer, err := p.Call(r.T.Context(), http.MethodGet, p.Nodes[0]+"/api/v1/chats/"+p.Chat+"/events?after=0", nil)
		if err != nil {
			return err
		}
		var got struct {
			Events []struct{ Kind, Name, File string }
		}
		if err := json.Unmarshal(answer, &got); err != nil {
			return err
		}
		for _, e := range got.Events {
			if e.Kind == "file" && e.Name == name {
				file = e.File
				return nil
			}
		}
		return fmt.Errorf("it has %s", answer[max(0, len(answer)-300):])
	})
	for i := range r.Nodes {
		if status, body := r.fetch(r.T, i, file); status != http.StatusOK || body != content {
			r.T.Errorf("%s at node %d: %d %q", file, i, status, body)
		}
	}
}

// fetch reads an address at a node, whatever its host name resolves to.
func (r *runningDemo) fetch(t testing.TB, node int, address string) (int, string) {
	t.Helper()
	return r.at(t, node, http.MethodGet, address, "", "", nil)
}

// sendFile posts a form with a file to an address, at a node.
func (r *runningDemo) sendFile(t testing.TB, node int, address, token, name, content string) (int, string) {
	t.Helper()
	var b bytes.Buffer
	form := multipart.NewWriter(&b)
	part, err := form.CreateFormFile("file", name)
	if err == nil {
		_, err = io.WriteString(part, content)
	}
	if err == nil {
		err = form.Close()
	}
	if err != nil {
		t.Fatal(err)
	}
	return r.at(t, node, http.MethodPost, address, token, form.FormDataContentType(), &b)
}

func (r *runningDemo) at(t testing.TB, node int, method, address, token, kind string, body io.Reader) (int, string) {
	t.Helper()
	u, err := url.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	host := u.Host
	there, err := url.Parse(r.Nodes[node].HTTP)
	if err != nil {
		t.Fatal(err)
	}
	u.Scheme, u.Host = there.Scheme, there.Host
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, method, u.String(), body)
	if err != nil {
		t.Fatal(err)
	}
	req.Host = host
	if kind != "" {
		req.Header.Set("Content-Type", kind)
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	answer, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return res.StatusCode, string(answer)
}
