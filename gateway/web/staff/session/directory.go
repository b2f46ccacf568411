// SPDX-License-Identifier: Apache-2.0

package session

import (
	"net/http"

	"refdesk/gateway/web/staff/form"
)

// DirectoryAccount is what the pages call somebody's entry in the directory.
const DirectoryAccount = "directory account"

// noAnswer says that the directory can't be asked; the reason is in the log and in the desk's status.
func (s *Service) noAnswer(r *http.Request, err error) error {
	s.Log.WarnContext(r.Context(), "sign-in with the directory failed", "err", err)
	return form.Unavailable("The directory that checks your password doesn’t answer at the moment. Please try again in a few minutes, and tell an admin of the desk if it goes on.").Err()
}
