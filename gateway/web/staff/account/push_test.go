// SPDX-License-Identifier: Apache-2.0

package account_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/serviceworker"
	"github.com/chromedp/chromedp"

	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestPushRequiresAdminOptIn(t *testing.T) {
	var p *stafftest.FakePush
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) {
		p = &stafftest.FakePush{Store: d.Store}
		d.Admin.Push = p
	})

	l.Service.Dock = true
	ana := l.As("ana")
	rosa := l.As("rosa")
	if page := ana.Get("/devices"); strings.Contains(page.Body, `id="closed"`) || strings.Contains(page.Body, "closed browsers ring") {
		t.Error("push notifications are offered before an admin enabled them")
	}

	ana.Post("/devices/push", "on", "1", "endpoint", "https://push.example/1").AssertContains(t, http.StatusForbidden, "An admin can allow them")
	rosa.PostAndFollow("/settings/push", "value", "on").AssertContains(t, http.StatusOK, "Staff can now turn on push notifications")
	if page := ana.Get("/devices"); !strings.Contains(page.Body, `data-key="BKey"`) {
		t.Error("push notifications are not offered after an admin enabled them")
	}

	ana.Post("/devices/push", "on", "1", "endpoint", "https://push.example/1").AssertContains(t, http.StatusNoContent)
	ana.Post("/devices/push", "on", "1", "endpoint", "http://127.0.0.1/1").AssertContains(t, http.StatusUnprocessableEntity, "can’t be delivered to this browser")
	ana.Post("/devices/push", "endpoint", "https://push.example/1").AssertContains(t, http.StatusNoContent)
	if got, want := strings.Join(p.Got, ", "), "ana at https://push.example/1, no more at https://push.example/1"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

// The service worker shows a notification for a push and focuses the Chats page on click. Headless
// browsers deny notifications, so the page fakes the worker's environment.
func TestBrowserPushNotifications(t *testing.T) {
	v := stafftest.NewLive(t)
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Run(`fetch("/pushworker.js").then((r) => r.text()).then((script) => { window.script = script; })`)
	s.WaitFor(`window.script`)
	s.Run(`window.registration = { showNotification: async (title, o) => { window.shown = [title, o.body, o.tag].join(); } },
		window.clients = { matchAll: async () => [{ url: location.origin + "/board", focus: async () => { window.focused = "the board"; } }], openWindow: async () => {} }`)
	s.Do(chromedp.Evaluate[chromedp.Void](s.Text("window.script")))
	s.Run(`dispatchEvent(Object.assign(new Event("push"), { waitUntil() {}, data: { json: () => ({ title: "Chat 7 is waiting", body: "Reference", tag: "refdesk-7" }) } }))`)
	s.WaitFor(`window.shown === "Chat 7 is waiting,Reference,refdesk-7"`)
	s.Run(`dispatchEvent(Object.assign(new Event("notificationclick"), { waitUntil() {}, notification: { close() { window.closed7 = true; } } }))`)
	s.WaitFor(`window.closed7 && window.focused === "the board"`)

	// The browser takes the script as a worker, and starts it for a message.
	origin := s.Text("location.origin")
	s.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, serviceworker.Enable, cdp.Empty{})
		return err
	}))
	found, err := chromedp.Run(s.Ctx, chromedp.WaitEvent(serviceworker.WorkerRegistrationUpdated, func(e serviceworker.EventWorkerRegistrationUpdated) bool {
		return len(e.Registrations) > 0
	}, chromedp.Evaluate[chromedp.Void](`(() => {
		const rules = trustedTypes.createPolicy("test", { createScriptURL: (u) => u });
		void navigator.serviceWorker.register(rules.createScriptURL("/pushworker.js"));
	})()`)))
	if err != nil {
		t.Fatal(err)
	}
	s.Run(`navigator.serviceWorker.ready.then((r) => { window.worker = r; })`)
	s.WaitFor(`window.worker && window.worker.active.state === "activated"`)
	s.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, serviceworker.DeliverPushMessage, serviceworker.DeliverPushMessageParams{
			Origin:         origin,
			RegistrationID: found.Registrations[0].RegistrationID,
			Data:           `{"title":"Chat 7 is waiting","body":"Reference","tag":"refdesk-7"}`,
		})
		return err
	}))
}

// Both the page and the service worker renew a lost push subscription, and the user is told if
// permission was revoked. The push service is faked.
func TestBrowserRenewsItsSubscription(t *testing.T) {
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.Inject(`window.told = [];
		const fetched = window.fetch;
		window.fetch = (url, o) => url === "/devices/push" ? (window.told.push(o.body.get("endpoint")), Promise.resolve({ ok: true })) : fetched(url, o);
		window.subscription = (endpoint) => ({ endpoint, options: { applicationServerKey: new Uint8Array([4]).buffer }, toJSON: () => ({ endpoint }) });
		window.registration = { pushManager: { getSubscription: async () => null, subscribe: async () => window.subscription("https://push.example/new") } };
		navigator.serviceWorker.getRegistration = async () => window.registration;
		Object.defineProperty(Notification, "permission", { get: () => sessionStorage.getItem("permission") });`)
	s.SignIn("ana")
	s.Run(`localStorage.setItem("refdesk-push", "ana " + Date.now() + " BA https://push.example/old"), sessionStorage.setItem("permission", "granted")`)
	s.Open("/devices")
	s.WaitFor(`window.told.join() === "https://push.example/new" && localStorage.getItem("refdesk-push").endsWith(" BA https://push.example/new")`)

	s.Run(`fetch("/pushworker.js").then((r) => r.text()).then((script) => { window.script = script; })`)
	s.WaitFor(`window.script`)
	s.Do(chromedp.Evaluate[chromedp.Void](s.Text("window.script")))
	s.Run(`dispatchEvent(Object.assign(new Event("pushsubscriptionchange"), { waitUntil() {}, oldSubscription: window.subscription("https://push.example/old") }))`)
	s.WaitFor(`window.told.length === 2`)

	s.Run(`sessionStorage.setItem("permission", "denied")`)
	s.Open("/devices")
	s.WaitFor(`document.body.textContent.includes("has stopped ringing while it is closed") && !localStorage.getItem("refdesk-push")`)
}
