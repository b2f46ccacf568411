// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk/internal/ruletest"
)

func TestRulesAccess(t *testing.T)  { ruletest.Run(t, "access/*") }
func TestRulesAdmin(t *testing.T)   { ruletest.Run(t, "admin/*") }
func TestRulesChats(t *testing.T)   { ruletest.Run(t, "chats/*") }
func TestRulesMail(t *testing.T)    { ruletest.Run(t, "mail/*") }
func TestRulesPrivacy(t *testing.T) { ruletest.Run(t, "privacy/*") }
func TestRulesTickets(t *testing.T) { ruletest.Run(t, "tickets/*") }
