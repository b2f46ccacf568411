// SPDX-License-Identifier: Apache-2.0

package session

import (
	"net/http"

	"refdesk/cluster/desk"
)

// OnPage is the former name of PageSize.
//
// Deprecated: Use PageSize.
const OnPage = PageSize

// PartOf is the former name of RequestedPage.
//
// Deprecated: Use RequestedPage.
func PartOf(r *http.Request) desk.PageRequest { return RequestedPage(r) }

// Cut is the former name of Paginate.
//
// Deprecated: Use Paginate.
func Cut[T any](r *http.Request, path, param string, all []T, size int) ([]T, Paging) {
	return Paginate(r, path, param, all, size)
}

// ReadHelpers is the former name of ReadAssignees.
//
// Deprecated: Use ReadAssignees.
func ReadHelpers(rd desk.Reader, department string, chosen ...string) Colleagues {
	return ReadAssignees(rd, department, chosen...)
}
