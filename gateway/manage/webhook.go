// SPDX-License-Identifier: Apache-2.0

package manage

import (
	"context"
	"errors"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// Webhooks is the part of the node that seals webhooks' addresses and sends to them.
type Webhooks interface {
	AddWebhook(ctx context.Context, by desk.Actor, x desk.NewWebhook) (id, secret string, err error)
	// TryWebhook sends a test message and returns the answer, an empty one if it takes too long.
	TryWebhook(ctx context.Context, by desk.Actor, id string) (desk.WebhookStatus, error)
}

// AddWebhook adds a webhook, and returns its name and the secret with which a program checks its messages; "" for channels.
func (m Manager) AddWebhook(ctx context.Context, service Webhooks, x desk.NewWebhook) (id, secret string, err error) {
	if len(x.Types) == 0 {
		return "", "", invalid("types", "Tick at least one event for the webhook.")
	}
	for i, t := range x.Types {
		x.Types[i] = desk.WebhookType(shortName(string(t)))
	}
	if x.ID, x.Kind = newName(x.ID), desk.WebhookKind(shortName(string(x.Kind))); x.Department != "" {
		d, err := m.Department(ctx, x.Department)
		if err != nil {
			return "", "", err
		}
		x.Department = d.ID
	}
	id, secret, err = service.AddWebhook(ctx, m.Actor, x)
	if said, ok := errors.AsType[reason](err); ok {
		return "", "", invalid("url", wording.Capital(said.Reason())+".")
	}
	switch {
	case is(err, desk.Busy):
		err = &Mistake{desk.Busy, "url", "The desk can't have any more webhooks. Remove one first."}
	case is(err, desk.Exists):
		err = &Mistake{desk.Exists, "id", "There is a webhook of this name already. Please give the new one another."}
	default:
		var events []string
		for _, t := range desk.WebhookTypes() {
			events = append(events, string(t))
		}
		err = words{"types": "There is no such event. There are " + wording.List(events) + ".", "id": BadShortName}.explain(err)
	}
	return id, secret, err
}

// RemoveWebhook removes a webhook.
func (m Manager) RemoveWebhook(ctx context.Context, id string) error {
	err := m.commit(ctx, &desk.RemoveWebhook{ID: id}, nil)
	if errors.Is(err, &desk.Error{Code: desk.NotAllowed, Field: "configured"}) {
		return &Mistake{desk.NotAllowed, "id", "This webhook comes from the section [alarm] of the configuration. Remove it there."}
	}
	return err
}
