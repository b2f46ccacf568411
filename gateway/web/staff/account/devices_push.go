// SPDX-License-Identifier: Apache-2.0

package account

import (
	"context"
	"errors"
	"net/http"

	"refdesk/gateway/notify/push"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/session"
)

// Push manages Web Push subscriptions. Package push implements it.
type Push interface {
	// Key returns the VAPID public key, or "" if push notifications are disabled.
	Key(ctx context.Context) (string, error)
	// Subscribe stores a subscription for an account. It returns push.ErrBrowserSubscription if the subscription is
	// invalid.
	Subscribe(ctx context.Context, account, session string, b push.BrowserSubscription) error
	// Unsubscribe deletes the subscription with the given endpoint.
	Unsubscribe(ctx context.Context, endpoint string) error
}

// SetPush handles POST /devices/push, which adds or removes this browser's Web Push subscription.
func (p *Pages) SetPush(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	key, err := p.deps.Push.Key(r.Context())
	if err != nil {
		return err
	}

	b := push.BrowserSubscription{
		Endpoint: r.PostFormValue("endpoint"),
		P256dh:   r.PostFormValue("p256dh"),
		Auth:     r.PostFormValue("auth"),
	}

	switch {
	case r.PostFormValue("on") == "":
		err = p.deps.Push.Unsubscribe(r.Context(), b.Endpoint)
	case key == "":
		return web.NewProblem(http.StatusForbidden, web.CodeForbidden, "Push notifications are turned off. An admin can allow them.")
	default:
		err = p.deps.Push.Subscribe(r.Context(), who.Account, who.Session, b)
	}

	if errors.Is(err, push.ErrBrowserSubscription) {
		return web.NewProblem(http.StatusUnprocessableEntity, web.CodeBadRequest, "Push notifications can’t be delivered to this browser.")
	}
	if err != nil {
		return err
	}

	w.WriteHeader(http.StatusNoContent)
	return nil
}
