// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/cluster/lib/photo"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// WidgetBody limits the Widget form. It is well above the limit of a logo, so that a form with an
// oversized one can usually be shown again with its other values.
var WidgetBody = web.UploadBody(desk.MaxWidgetLogo, 2<<20)

// SaveWidget handles POST /widget.
func (p *Pages) SaveWidget(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	department := r.PostFormValue("department")
	cmd := &desk.SetWidget{RemoveLogo: r.PostFormValue("remove_logo") != ""}
	var inherited string
	err := p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		cmd.Widget = rd.Widget(department)
		inherited = cmp.Or(rd.InheritedColor(department), desk.DefaultColor)
		return nil
	})
	if err != nil {
		return err
	}

	if err := applyWidgetOptions(&cmd.Widget, r.PostForm); err != nil {
		return p.showWidget(w, r, who, widgetData{}, err)
	}
	if cmd.Widget.Color == inherited { // keep following the library's colour
		cmd.Widget.Color = ""
	}

	cmd.Logo, err = readLogo(r)
	if err != nil {
		return p.showWidget(w, r, who, widgetData{}, err)
	}

	if _, err := p.Submit(r, who, cmd); err != nil {
		return p.showWidget(w, r, who, widgetData{}, err)
	}

	const saved = "Saved. Your website shows the changes within a minute, if its embed code has “?for=”."
	return p.RedirectWithSuccess(w, r, widgetPagePath(department), saved)
}

// applyWidgetOptions copies the valid options in values to w, and returns a validation error for the
// first invalid one.
func applyWidgetOptions(w *desk.Widget, values url.Values) error {
	var firstErr error
	for _, field := range []struct{ name, message string }{
		{"text", fmt.Sprintf("The button text can have up to %d characters.", desk.MaxWidgetText)},
		{"color", "Enter a colour such as #7a1f3d."},
		{"email", "Enter an email address, or leave it empty."},
		{"phone", "Enter a phone number without words, such as +44 1632 960214."},
		{"side", "Choose the left or the right side."},
		{"offset", fmt.Sprintf("Enter a distance from 0 to %d pixels.", desk.MaxWidgetOffset)},
		{"language", "Choose a language from the list."},
		{"invite", fmt.Sprintf("Enter up to %d seconds, or nothing for no invitation.", desk.MaxInviteSeconds)},
		{"invite_text", fmt.Sprintf("The invitation can have up to %d characters.", desk.MaxInviteText)},
	} {
		if !values.Has(field.name) {
			continue
		}

		changed := *w
		if setWidgetOption(&changed, field.name, form.Line(values.Get(field.name))) && changed.Validate() == nil {
			*w = changed
		} else if firstErr == nil {
			firstErr = form.Invalid(field.message, field.name).Err()
		}
	}
	return firstErr
}

// setWidgetOption sets the option of a form field, and reports whether its value could be parsed.
func setWidgetOption(w *desk.Widget, name, value string) bool {
	ok := true
	switch name {
	case "text":
		w.Text = value
	case "color":
		w.Color = cmp.Or(strings.ToLower(value), w.Color)
	case "email":
		w.Email = value
	case "phone":
		w.Phone = value
	case "side":
		w.Left = value == "left"
		ok = w.Left || value == "right"
	case "offset":
		w.Offset, ok = form.Number(cmp.Or(value, strconv.Itoa(desk.DefaultWidgetOffset)), desk.MaxWidgetOffset)
	case "language":
		w.Locale = value
		ok = value == "" || slices.ContainsFunc(locale.All(), func(l *locale.Language) bool { return l.Tag == value })
	case "invite":
		w.Invite, ok = form.Number(value, desk.MaxInviteSeconds)
	case "invite_text":
		w.InviteText = value
	}
	return ok
}

// readLogo returns the uploaded logo without location metadata, or nil if the form has none.
func readLogo(r *http.Request) ([]byte, error) {
	file, header, err := r.FormFile("file")
	if errors.Is(err, http.ErrMissingFile) || errors.Is(err, http.ErrNotMultipart) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()

	if header.Size > desk.MaxWidgetLogo {
		return nil, form.Invalid(fmt.Sprintf("The logo can be up to %d KB.", desk.MaxWidgetLogo>>10), "logo").Err()
	}

	notAnImage := form.Invalid("The logo must be a PNG, JPEG, GIF or WebP image.", "logo").Err()
	stripped, err := photo.Strip(file)
	if err != nil {
		return nil, notAnImage
	}
	defer func() { _ = stripped.Close() }()

	image, err := io.ReadAll(stripped)
	if err != nil || !files.IsPicture(files.TypeOf(image, "")) {
		return nil, notAnImage
	}
	return image, nil
}
