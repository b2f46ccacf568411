// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/internal/ruletest"
)

func TestRulesAccess(t *testing.T)  { ruletest.Run(t, "access/*", desk.Commands()) }
func TestRulesAdmin(t *testing.T)   { ruletest.Run(t, "admin/*", desk.Commands()) }
func TestRulesChats(t *testing.T)   { ruletest.Run(t, "chats/*", desk.Commands()) }
func TestRulesMail(t *testing.T)    { ruletest.Run(t, "mail/*", desk.Commands()) }
func TestRulesPrivacy(t *testing.T) { ruletest.Run(t, "privacy/*", desk.Commands()) }
func TestRulesTickets(t *testing.T) { ruletest.Run(t, "tickets/*", desk.Commands()) }
