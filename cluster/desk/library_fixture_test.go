// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"refdesk/cluster/desk"
)

func employee(account string, role desk.Role, departments ...string) desk.Staff {
	return desk.Staff{
		Account:     account,
		Name:        account,
		PublicName:  account,
		Role:        role,
		Departments: departments,
		Email:       account + "@library.example",
	}
}

func northLibrary() desk.Library {
	return desk.Library{ID: "north", Name: "North Library", Departments: []string{"north", "maps"}, Profile: "No fees."}
}

func feesFAQ(library string) desk.FAQ {
	return desk.FAQ{
		Slug:     "fees",
		Question: "What does it cost?",
		Answer:   "Nothing.",
		State:    desk.FAQPublished,
		Library:  library,
	}
}
