// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"errors"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/web/staff/form"
)

// encodingChoice is the template data for choosing the encoding of a file that is not UTF-8.
type encodingChoice struct {
	*sheet.EncodingQuestion
	Key     string
	Choices []form.Choice
}

// newEncodingChoice returns nil if q is nil.
func newEncodingChoice(q *sheet.EncodingQuestion) *encodingChoice {
	if q == nil {
		return nil
	}

	var options []string
	if q.Default == "" {
		options = []string{"", "Choose…"}
	}
	for _, o := range sheet.Encodings() {
		options = append(options, o.ID, o.Label)
	}
	return &encodingChoice{q, sheet.EncodingKey, form.Choices(q.Choice, options...)}
}

// withPresetEncoding adds the default encoding to the choices, if err says that the file needs one.
func withPresetEncoding(choices []desk.FieldValue, err error) (_ []desk.FieldValue, added bool) {
	refusal, ok := errors.AsType[*sheet.EncodingError](err)
	if !ok || refusal.Default == "" || sheet.OverridesFrom(choices).Encoding() != "" {
		return choices, false
	}
	return append(slices.Clip(choices), desk.FieldValue{Name: sheet.EncodingKey, Value: refusal.Default}), true
}

// offerEncodings makes the page show the list of encodings if err is about them.
func offerEncodings(report *sheet.Report, err error) {
	if refusal, ok := errors.AsType[*sheet.EncodingError](err); ok {
		report.EncodingQuestion = &refusal.EncodingQuestion
	}
}

// requireEncoding returns a validation error if an upload was read in a preset encoding that the user has
// not seen yet.
func requireEncoding(r *http.Request, report *sheet.Report) error {
	if report.EncodingQuestion == nil || r.PostFormValue(sheet.EncodingKey) != "" {
		return nil
	}
	return form.Invalid("Nothing was imported. Please check the encoding first.", "file").Err()
}
