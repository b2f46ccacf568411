// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"cmp"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/wording"
)

// readLibraries loads the FAQ's library and the libraries that the user may assign it to. A desk
// without libraries offers no choice.
func (data *faqData) readLibraries(rd desk.Reader) {
	all := rd.Libraries()
	if data.FAQ != nil {
		data.MayWrite = data.MayWrite && rd.CanWriteFAQs(data.FAQ.Library)
	}
	if len(all) == 0 && data.Form.Library == "" {
		return
	}

	data.Whose = cmp.Or(wording.LibraryNames(all)(data.Form.Library), "all libraries")
	choices := []form.Choice{{Name: "All libraries"}}
	for _, l := range all {
		choices = append(choices, form.Choice{Value: l.ID, Name: l.Name})
	}

	if !slices.ContainsFunc(choices, func(c form.Choice) bool { return c.Value == data.Form.Library }) {
		choices = append(choices, form.Choice{Value: data.Form.Library, Name: data.Whose})
	}

	for _, c := range choices {
		c.On = c.Value == data.Form.Library
		if rd.CanWriteFAQs(c.Value) {
			data.Libraries = append(data.Libraries, c)
		}
	}
}
