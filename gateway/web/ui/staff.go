// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"fmt"
	"html/template"
	"io"
)

const staffDir = "templates/staff"

// staffLayout parses the staff layout and the shared partials (*.part.html).
func (p *Pages) staffLayout() (*template.Template, error) {
	funcs := template.FuncMap{
		"asset": p.asset, "dict": dict, "invalid": invalid, "icon": icon, "avatar": avatar,
		"foreignLanguage": foreignLanguage, "message": messageHTML,
	}
	return template.New("").Funcs(funcs).ParseFS(files, staffDir+"/layout.html", staffDir+"/*.part.html")
}

// staffPage returns the layout combined with the named page's "main" template. Pages are parsed on
// first use: each clones the layout and all partials, and together they would take half of a fresh
// node's memory.
func (p *Pages) staffPage(name string) (*template.Template, error) {
	if t, ok := p.staff.Load(name); ok {
		return t.(*template.Template), nil
	}

	t, err := p.layout.Clone()
	if err != nil {
		return nil, err
	}

	t, err = t.ParseFS(files, staffDir+"/"+name+".html")
	if err != nil {
		return nil, err
	}

	p.staff.Store(name, t)
	return t, nil
}

// Staff renders a staff page in the layout. Its name is that of the file without ".html".
func (p *Pages) Staff(w io.Writer, name string, data any) error {
	return p.StaffPart(w, name, "layout.html", data)
}

// StaffPart renders one of the templates that a staff page defines or includes.
func (p *Pages) StaffPart(w io.Writer, name, part string, data any) error {
	t, err := p.latest().staffPage(name)
	if err != nil {
		return fmt.Errorf("parse staff page %s: %w", name, err)
	}
	if err := t.ExecuteTemplate(w, part, data); err != nil {
		return fmt.Errorf("render staff page %s: %w", name, err)
	}
	return nil
}

// invalid returns the attributes that mark a form field as invalid and refer to the error message,
// if the error is about the field.
func invalid(invalidField, field string) template.HTMLAttr {
	if invalidField != field {
		return ""
	}
	return `aria-invalid="true" aria-describedby="wrong"`
}

// dict builds a map from key-value pairs, so that a template can pass several values to a partial.
func dict(pairs ...any) (map[string]any, error) {
	m := make(map[string]any, len(pairs)/2)
	for i := 0; i+1 < len(pairs); i += 2 {
		name, ok := pairs[i].(string)
		if !ok {
			return nil, fmt.Errorf("dict: %v is not a string key", pairs[i])
		}
		m[name] = pairs[i+1]
	}

	if len(pairs)%2 != 0 {
		return nil, fmt.Errorf("dict: %v has no value", pairs[len(pairs)-1])
	}
	return m, nil
}
