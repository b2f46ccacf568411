// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"context"
	"errors"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// Webhooks is the service that stores webhooks, with encrypted URLs, and delivers to them.
type Webhooks interface {
	AddWebhook(ctx context.Context, by desk.Actor, x desk.NewWebhook) (id, secret string, err error)
	// TestWebhook sends a test message and returns the delivery status, which is empty on a timeout.
	TestWebhook(ctx context.Context, by desk.Actor, id string) (desk.WebhookStatus, error)
}

// AddWebhook creates a webhook and returns its ID and signing secret. Webhooks for chat channels
// have no secret.
func (m Manager) AddWebhook(ctx context.Context, service Webhooks, x desk.NewWebhook) (id, secret string, err error) {
	if len(x.Types) == 0 {
		return "", "", invalid("types", "Select at least one event for the webhook.")
	}

	x.Types = slices.Clone(x.Types)
	for i, t := range x.Types {
		x.Types[i] = desk.WebhookType(normalizeID(string(t)))
	}

	x.ID = normalizeNewID(x.ID)
	x.Kind = desk.WebhookKind(normalizeID(string(x.Kind)))
	if x.Department != "" {
		d, err := m.Department(ctx, x.Department)
		if err != nil {
			return "", "", err
		}
		x.Department = d.ID
	}

	id, secret, err = service.AddWebhook(ctx, m.Actor, x)
	if userErr, ok := errors.AsType[userFacingError](err); ok {
		return "", "", invalid("url", wording.Capitalize(userErr.Reason())+".")
	}

	switch {
	case hasCode(err, desk.Busy):
		err = &ValidationError{desk.Busy, "url", "The desk can't have any more webhooks. Remove one first."}
	case hasCode(err, desk.Exists):
		err = &ValidationError{
			Code:  desk.Exists,
			Field: "id",
			Text:  "A webhook with this name already exists. Choose another name.",
		}
	case err != nil:
		var events []string
		for _, t := range desk.WebhookTypes() {
			events = append(events, string(t))
		}
		err = errorMessages{
			"types": "Unknown event. The available events are " + wording.List(events) + ".",
			"id":    BadShortName,
		}.explain(err)
	}

	return id, secret, err
}

// RemoveWebhook removes a webhook.
func (m Manager) RemoveWebhook(ctx context.Context, id string) error {
	err := m.commit(ctx, &desk.RemoveWebhook{ID: id}, nil)
	if errors.Is(err, &desk.Error{Code: desk.NotAllowed, Field: desk.FieldConfigured}) {
		return &ValidationError{
			Code:  desk.NotAllowed,
			Field: "id",
			Text:  "This webhook is defined in the [alarm] section of the configuration. Remove it there.",
		}
	}
	return err
}
