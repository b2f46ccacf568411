// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestSearchBeforeErasureIsNotStoredAfterIt(t *testing.T) {
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)
	h.call("GET", "/faq?q=tove+hallberg", "", nil)
	if err := h.store.Advance(time.Second); err != nil {
		t.Fatal(err)
	}
	if err := h.store.Admin(&desk.Erase{Person: desk.Person{Name: "Tove Hallberg"}}); err != nil {
		t.Fatal(err)
	}
	if err := h.store.Advance(time.Second); err != nil {
		t.Fatal(err)
	}
	h.call("GET", "/faq?q=zeppelins", "", nil)
	h.services[0].commitFAQCounts(t.Context())

	misses, err := desk.Get(t.Context(), h.store, desk.Actor{Kind: desk.AdminKind}, func(r desk.Reader) []*desk.FAQMiss { return r.FAQMisses(10) })
	if err != nil || len(misses) != 1 || misses[0].Query != "zeppelins" {
		t.Errorf("got %+v, %v, want only the later search", misses, err)
	}
}

func TestBrowserErasedChatDoesNotBlameSilence(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Navigate(h.urls[0] + "/chat/reference")
	b.until(`!$("#start").hidden`)
	b.write("#question", "Hello")
	b.run(`$("#start-button").click()`)
	b.until(`$("#text")?.checkVisibility()`)

	h.as("ana", &desk.ClaimChat{Chat: 1})
	b.until(`d.body.innerText.includes("Ana joined the chat")`)
	if err := h.store.Admin(&desk.Erase{Chat: 1}); err != nil {
		t.Fatal(err)
	}
	_, err := h.store.Do(t.Context(), desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.ContinueErasure{}})
	if err != nil {
		t.Fatal(err)
	}
	b.until(`d.body.innerText.includes("This chat has ended.") && !/for a while|reopens/.test(d.body.innerText)`)
}
