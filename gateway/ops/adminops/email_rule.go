// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"cmp"
	"context"
	"fmt"
	"net/mail"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

var emailRuleMessages = errorMessages{
	desk.FieldEmailRules:      fmt.Sprintf("A department can have up to %d email rules.", desk.MaxEmailRules),
	desk.FieldRuleMatch:       "Enter a sender, a phrase in the subject, or both.",
	desk.FieldRuleSender:      "Enter one email address or one domain, such as reports@vendor.example or vendor.example, without wildcards.",
	desk.FieldRulePhrase:      "The phrase is too long. Enter only a few words of the subject.",
	desk.FieldRuleClose:       "A rule that closes tickets needs a whole email address. A domain or a subject alone would also catch people.",
	desk.FieldRuleRouting:     "A rule that closes tickets can add a tag, but can't move or assign them.",
	desk.FieldRouteDepartment: "A rule can only move tickets to an active department of the same library.",
	desk.FieldRouteAssignee:   "The assignee must be an active operator, lead or admin of this library, who has not left the department.",
	desk.FieldRouteTag:        "The tag must be one that the receiving department allows, of at most 64 characters.",
}

// SetEmailRule replaces the email rule of d that has the same number, or adds one if that is 0. position
// counts from 1, and any other value puts the rule last.
func (m Manager) SetEmailRule(ctx context.Context, d desk.Department, rule desk.EmailRule, position int) error {
	rule.Sender = normalizeSender(rule.Sender)
	rule.Phrase = wording.OneLine(strings.Trim(rule.Phrase, ` "“”`)) // quotation marks would have to match too

	var err error
	rule.Tag, err = m.listedTag(ctx, cmp.Or(rule.Department, d.ID), wording.OneLine(rule.Tag))
	if err != nil {
		return err
	}

	if rule.Number == 0 {
		for _, other := range d.EmailRules {
			rule.Number = max(rule.Number, other.Number)
		}
		rule.Number++
	}

	others := withoutEmailRule(d.EmailRules, rule.Number)
	if position < 1 || position > len(others) {
		position = len(others) + 1
	}

	d.EmailRules = slices.Insert(others, position-1, rule)
	return m.commit(ctx, &desk.SetDepartment{Department: d}, emailRuleMessages)
}

// listedTag returns a typed tag as the department's list spells it. It returns a tag that the department
// lacks unchanged, for the command to refuse.
func (m Manager) listedTag(ctx context.Context, department, typed string) (string, error) {
	return desk.Get(ctx, m.Store, m.Actor, func(r desk.Reader) string {
		d, _ := r.Department(department) // the command also refuses an unknown department
		if allowed, _ := d.ResolveTags([]string{typed}); len(allowed) > 0 {
			return allowed[0]
		}
		return typed
	})
}

// RemoveEmailRule removes an email rule of d.
func (m Manager) RemoveEmailRule(ctx context.Context, d desk.Department, number uint64) error {
	d.EmailRules = withoutEmailRule(d.EmailRules, number)
	return m.commit(ctx, &desk.SetDepartment{Department: d}, emailRuleMessages)
}

func withoutEmailRule(rules []desk.EmailRule, number uint64) []desk.EmailRule {
	return slices.DeleteFunc(slices.Clone(rules), func(r desk.EmailRule) bool { return r.Number == number })
}

// normalizeSender accepts an address as it is copied from an email, and a domain with a leading "@".
func normalizeSender(typed string) string {
	sender := strings.TrimPrefix(strings.ToLower(strings.TrimSpace(typed)), "mailto:")
	if a, err := mail.ParseAddress(sender); err == nil {
		sender = a.Address
	}

	at := strings.LastIndexByte(sender, '@')
	return strings.TrimPrefix(sender[:at+1], "@") + withPunycodeHost(sender[at+1:])
}
