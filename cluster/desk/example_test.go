// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// A node applies a command from the log, then reads the result.
func Example() {
	state := desktest.NewMemory()
	_, events, err := desk.Apply(state, desk.Envelope{
		Request: desk.Request{
			Actor:   desk.Actor{Kind: desk.AdminKind, ID: "root"},
			Command: &desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference"}},
		},
		Stamp: desktest.Start,
	})
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(events[0].Kind, events[0].Department)

	d, err := state.Reader(desk.PatronActor("hash of a token")).Department("reference")
	fmt.Println(d.Name, err)
	// Output:
	// department-changed reference
	// Reference <nil>
}
