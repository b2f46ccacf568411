// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"context"
	"errors"
	"net/http"

	"refdesk/gateway/push"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/session"
)

// Push has chats ring in closed browsers; package push implements it.
type Push interface {
	// Key returns the key that browsers need for that, or "" if it isn't allowed.
	Key(ctx context.Context) (string, error)
	// Allow has chats ring for an account in a browser. The error is push.ErrBrowser for one that can't be reached as it says.
	Allow(ctx context.Context, account, session string, b push.Browser) error
	// Forget ends that.
	Forget(ctx context.Context, endpoint string) error
}

// SetPush handles POST /devices/push: the page's script says that chats may ring in this browser while it is closed, or no longer.
func (p *Pages) SetPush(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	key, err := p.deps.Push.Key(r.Context())
	if err != nil {
		return err
	}
	b := push.Browser{Endpoint: r.PostFormValue("endpoint"), P256dh: r.PostFormValue("p256dh"), Auth: r.PostFormValue("auth")}
	switch {
	case r.PostFormValue("on") == "":
		err = p.deps.Push.Forget(r.Context(), b.Endpoint)
	case key == "":
		return web.NewProblem(http.StatusForbidden, web.CodeForbidden, "Closed browsers don’t ring on this desk. An admin can allow it.")
	default:
		err = p.deps.Push.Allow(r.Context(), who.Account, who.Session, b)
	}
	if errors.Is(err, push.ErrBrowser) {
		return web.NewProblem(http.StatusUnprocessableEntity, web.CodeBadRequest, "The desk can’t reach this browser while it is closed.")
	}
	if err != nil {
		return err
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}
