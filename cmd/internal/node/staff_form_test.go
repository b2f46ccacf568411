// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"net/url"
	"strings"

	"refdesk/gateway/web/webtest"
)

// fillForm opens a staff page, and returns what the form that posts to it submits after some changes.
func (d *agingDesk) fillForm(path string, changes url.Values) url.Values {
	d.t.Helper()
	action, _, _ := strings.Cut(path, "?")
	return webtest.ReadForm(d.t, d.staffPage(path, nil), action).With(changes)
}

// saveForm submits the result of fillForm.
func (d *agingDesk) saveForm(path string, changes url.Values) {
	d.t.Helper()
	d.staffPage(path, d.fillForm(path, changes))
}
