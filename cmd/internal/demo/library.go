// SPDX-License-Identifier: Apache-2.0

package demo

import (
	_ "embed"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/format/faqfile"
)

// deskName is the name of the made-up library.
const deskName = "Willowmere Library"

// departments returns the departments of the made-up library, open at every hour.
func departments() []desk.Department {
	return []desk.Department{
		{
			ID: "reference", Name: "Reference", Default: true, Hours: rota.AlwaysOpen(),
			Tags: []string{
				"renewals", "loans and limits", "printing", "opening hours", "finding items", "databases", "referencing",
				"room booking", "card and account", "fines", "interlibrary loan", "other",
			},
		},
		{
			ID: "digital", Name: "Digital Learning", AnsweredBy: []string{"reference"}, Hours: rota.AlwaysOpen(),
			Tags: []string{"log-in", "e-books", "off-campus access", "software", "wifi", "other"},
		},
	}
}

// adminAccount is the username of the demo's admin.
const adminAccount = "admin"

// people returns the demo's staff, with n more operators.
func people(n int) []adminapi.StaffArgs {
	in := []string{"reference"}
	list := []adminapi.StaffArgs{
		{Account: "ana", Name: "Ana Lima", PublicName: "Ana", Role: "operator", Departments: in},
		{Account: "ben", Name: "Ben Okoro", PublicName: "Ben", Role: "operator", Departments: in},
		{Account: "lena", Name: "Lena Vogt", PublicName: "Lena", Role: "lead", Departments: in},
	}

	for i := 1; i <= n; i++ {
		name := fmt.Sprintf("Operator %d", i)
		list = append(list, adminapi.StaffArgs{
			Account: fmt.Sprintf("op%d", i), Name: name, PublicName: name, Role: "operator", Departments: in,
		})
	}
	return list
}

// faqText holds the FAQs of the made-up library.
//
//go:embed faqs.md
var faqText string

// faqs parses the FAQs.
func faqs() ([]desk.FAQ, error) {
	all, err := faqfile.ReadText(strings.NewReader(faqText))
	if err != nil {
		return nil, fmt.Errorf("read the demo's FAQs: %w", err)
	}
	for i := range all {
		all[i].Language = "en"
	}
	return all, nil
}
