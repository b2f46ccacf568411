// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"mellium.im/xmpp/form"

	"refdesk/gateway/format/xmpp/element"
)

// FormType returns the hidden FORM_TYPE field that identifies a data form (XEP-0068).
func FormType(namespace string) form.Field {
	return form.Hidden("FORM_TYPE", form.Value(namespace))
}

// FieldValues returns the values of a field in a submitted form. Submissions are not decoded into
// form.Data, which rejects a form that contains an extension element.
func FieldValues(field *element.Element) (values []string) {
	for v := range field.Named(NSForm, "value") {
		values = append(values, v.Content())
	}
	return values
}
