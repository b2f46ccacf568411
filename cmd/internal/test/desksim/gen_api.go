// SPDX-License-Identifier: Apache-2.0

package desksim

import "refdesk/cluster/desk"

// useAPIKey picks an API key and makes it the actor.
func (s *simulation) useAPIKey() {
	key := pickAny[desk.APIKey](s)
	s.apiKey = key.Actor()
}

func (s *simulation) apiGenerators() []generator {
	return []generator{
		{3, byAdmin, func() desk.Command {
			return &desk.AddAPIKey{
				Name:        s.id(),
				Hash:        s.newHash(),
				Scopes:      oneOf(s, desk.APIScopes(), desk.APIScopes(), someOf(s, desk.APIScopes()...)),
				Departments: rarely(s, departments[:1]),
				Expires:     s.now.Add(365 * day),
			}
		}},
		{1, byAdmin, func() desk.Command { return &desk.RevokeAPIKey{Name: pickAny[desk.APIKey](s).Name} }},
		{1, byAPIKey, func() desk.Command {
			s.useAPIKey()
			return &desk.UseAPIKey{Of: desk.AuditTicket, Numbers: someOf(s, s.ticket())}
		}},
		{4, byAPIKey, func() desk.Command {
			s.useAPIKey()
			return &desk.SubmitTicket{
				Form:        *s.askQuestion(),
				Subject:     maybe(s, s.subject()),
				Tags:        s.tags(),
				Fields:      s.customFields(),
				Assignee:    rarely(s, s.account),
				Acknowledge: s.flip(),
				Digest:      s.newHash(),
			}
		}},
	}
}
