// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"unicode/utf8"
)

// Limits and defaults of a Widget.
const (
	MaxWidgetText       = 40  // characters
	MaxInviteText       = 200 // characters
	MaxInviteSeconds    = 3600
	MaxWidgetOffset     = 600       // px
	DefaultWidgetOffset = 28        // px
	MaxWidgetLogo       = 100 << 10 // bytes
)

// DefaultColor is the accent colour of the widget, the patron pages and emails, unless another is chosen.
const DefaultColor = "#1d5c63"

// Widget holds a department's choices on the Widget page. The patron pages use Text, Color,
// Logo and the contact details. The other fields are served with the embed scripts.
type Widget struct {
	Department string `departure:"own"`
	Text       string // button text and chat heading; "" = the defaults
	Color      string // such as "#7a1f3d"; "" = the library's or the desk's
	Left       bool   // the button is on the left
	Offset     uint64 // px from the bottom of the window
	Locale     string // "" = the embedding page's language
	Invite     uint64 // seconds until the proactive invitation; 0 = off
	InviteText string // "" = the translated default
	Logo       string // hex SHA-256 of the logo, computed by SetWidget; "" = none

	// Contact details in the help centre; "" = not shown.
	Email string `since:"7"`
	Phone string `since:"7"`
}

func (w *Widget) table() Table { return "widget" }
func (w *Widget) key() key     { return departmentKey(w.Department) }

// Validate returns an Invalid error for the first field that is malformed or out of range.
func (w *Widget) Validate() error {
	fits := func(text string, limit int) bool {
		return text == "" || (isPlainText(text, limit*utf8.UTFMax) && utf8.RuneCountInString(text) <= limit)
	}

	switch {
	case !fits(w.Text, MaxWidgetText):
		return refuseField(Invalid, FieldText)
	case w.Color != "" && !validColor(w.Color):
		return refuseField(Invalid, "color")
	case w.Email != "" && !ValidEmail(w.Email):
		return refuseField(Invalid, FieldEmail)
	case len(w.Phone) > MaxWidgetText || (w.Phone != "" && !onlyOf(w.Phone, digitsOnly+"+-./() ")):
		return refuseField(Invalid, "phone")
	case w.Offset > MaxWidgetOffset:
		return refuseField(Invalid, "offset")
	case w.Invite > MaxInviteSeconds:
		return refuseField(Invalid, "invite")
	case !fits(w.InviteText, MaxInviteText):
		return refuseField(Invalid, "invite_text")
	}
	return checkShort(w.Locale, "locale", 35)
}

// widgetLogo is separate from Widget, so that rendering a page does not load the image.
type widgetLogo struct {
	Department string `departure:"own"`
	Image      []byte
}

func (l *widgetLogo) table() Table { return "widget_logo" }
func (l *widgetLogo) key() key     { return departmentKey(l.Department) }

// SetWidget saves a department's Widget. It requires a lead of that department or an admin.
type SetWidget struct {
	Widget     Widget
	Logo       []byte // a new logo; empty keeps the current one
	RemoveLogo bool   // ignored if Logo is set
}

func (x *SetWidget) apply(s *state) (Result, error) {
	w := x.Widget
	d := get[Department](s, departmentKey(w.Department))
	if d == nil {
		return Result{}, refuseField(NotFound, FieldDepartment)
	}
	if err := s.authorize(ManageDepartment, AccessObject{Departments: []string{d.ID}}); err != nil {
		return Result{}, err
	}
	if err := w.Validate(); err != nil {
		return Result{}, err
	}

	switch {
	case len(x.Logo) > MaxWidgetLogo:
		return Result{}, refuseField(Invalid, "logo")
	case len(x.Logo) > 0:
		sum := sha256.Sum256(x.Logo)
		w.Logo = hex.EncodeToString(sum[:])
		put(s, &widgetLogo{Department: d.ID, Image: x.Logo})
	case x.RemoveLogo:
		w.Logo = ""
		remove(s, &widgetLogo{Department: d.ID})
	default:
		w.Logo = loadOr(s.tx, &Widget{Department: d.ID}).Logo
	}

	put(s, &w)
	return s.emitDepartment(d), nil
}

// Widget returns a department's saved widget, or the defaults. It is public.
func (r Reader) Widget(department string) Widget {
	return *loadOr(r.src, &Widget{Department: department, Offset: DefaultWidgetOffset})
}

// Color returns a department's own colour, or else its InheritedColor. It needs no permission.
func (r Reader) Color(department string) string {
	return cmp.Or(r.Widget(department).Color, r.InheritedColor(department))
}

// InheritedColor returns the colour of a department's library, or else the desk's. If neither is
// set, it returns "", which stands for DefaultColor. It needs no permission.
func (r Reader) InheritedColor(department string) string {
	library := cmp.Or(libraryOf(r.src, department), &Library{})
	return cmp.Or(library.Color, r.Setting(ColorSetting))
}

// WidgetLogo returns a department's logo, or nil if it has none. It is public.
func (r Reader) WidgetLogo(department string) []byte {
	return loadOr(r.src, &widgetLogo{Department: department}).Image
}

// CanSetWidget reports whether the actor may use SetWidget.
func (r Reader) CanSetWidget(department string) bool {
	return Can(*r.who, ManageDepartment, AccessObject{Departments: []string{department}})
}
