// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"errors"
	"slices"

	"mellium.im/xmpp/disco"
	"mellium.im/xmpp/disco/info"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/c2s"
)

// Push stores the push registrations of devices (XEP-0357); push.XMPPSender implements it. Its
// methods are idempotent, and return a *xmpp.StanzaError to refuse a request.
type Push interface {
	Enable(ctx context.Context, who desk.Actor, device string, enable *element.Element) error
	Disable(ctx context.Context, who desk.Actor, device string, disable *element.Element) error
}

// devicePasswordOf returns the name of the device password that a stream signed in with, if any.
func devicePasswordOf(s c2s.Stream) (name string) {
	if d, ok := s.(deviceStream); ok {
		name, _ = d.Device()
	}
	return name
}

func (c *client) offersPush(ctx context.Context) bool {
	domains, _ := get(ctx, c.m, desk.Reader.PushDomains)
	return c.r.cfg.Push != nil && len(domains) > 0
}

// withPush adds the push feature to the disco#info of the client's own account, if push is on.
func (q request) withPush(ctx context.Context, i disco.Info) disco.Info {
	if q.target.Kind == xmpp.AccountEntity && q.target.Account == q.m.account && q.offersPush(ctx) {
		i.Features = append(slices.Clone(i.Features), info.Feature{Var: xmpp.NSPush})
	}
	return i
}

func enablePush(ctx context.Context, q request) {
	device := devicePasswordOf(q.s)
	switch {
	case !q.offersPush(ctx):
		q.fail(q.iq, stanza.ServiceUnavailable, "push notifications are off; an admin can turn on the setting "+desk.XMPPPushSetting)
	case device == "":
		q.fail(q.iq, stanza.NotAllowed, "sign in with a device password to get push notifications")
	default:
		q.answerPush(ctx, func() error { return q.r.cfg.Push.Enable(ctx, q.actor, device, q.query) })
	}
}

// disablePush works even while push is off, so that the registration does not come back later.
func disablePush(ctx context.Context, q request) {
	if q.r.cfg.Push == nil {
		q.fail(q.iq, stanza.ServiceUnavailable, "")
		return
	}
	q.answerPush(ctx, func() error { return q.r.cfg.Push.Disable(ctx, q.actor, devicePasswordOf(q.s), q.query) })
}

// answerPush repeats change until its outcome is known, and responds with it.
func (q request) answerPush(ctx context.Context, change func() error) {
	var err error
	answered, ok := q.retry(ctx, q.iq, func() error {
		err = change()
		if _, fromStore := errors.AsType[*desk.Error](err); fromStore && desk.IsOutcomeUnknown(err) {
			return err
		}
		return nil
	})

	refusal, refused := errors.AsType[*xmpp.StanzaError](err)
	switch {
	case answered || !ok:
	case refused:
		q.sendError(q.iq, refusal)
	case err != nil:
		q.fail(q.iq, stanza.InternalServerError, "the push registration wasn't changed; sign in again")
	default:
		q.result(q.iq, nil)
	}
}
