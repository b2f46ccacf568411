// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestUntranslatedTextKeepsItsLanguage(t *testing.T) {
	h := newQueueDesk(t)
	h.publish(
		desk.FAQ{Slug: "fees", Question: "Late fees", Answer: "You can pay at the desk.", Topics: []string{"Loans"}},
		desk.FAQ{Slug: "maps", Question: "Where are the maps?", Answer: "Upstairs."},
		desk.FAQ{Slug: "renovar", Question: "¿Cómo puedo renovar?", Answer: "En línea."},
	)

	for path, want := range map[string][]string{
		"/form/reference?lang=de":  {`lang="en">What went wrong?`, `<option value="1" lang="en">1`, `<bdi>Betreff`},
		"/form/reference?lang=en":  {`<bdi>What went wrong?`},
		"/chat/reference?lang=de":  {`lang="en">What went wrong?`, `<h1 lang="en">`},
		"/faq?lang=de":             {`lang="en">Loans`, `lang="en" dir="auto">Late fees`, `lang="es" dir="auto">¿Cómo`},
		"/faq?lang=de&topic=loans": {`<title lang="en">Loans`, `<h1 lang="en">`},
		"/faq/fees?lang=de":        {`<title lang="en">Late fees`, `lang="en">Loans`},
	} {
		t.Run(path, func(t *testing.T) { assertFormPage(t, h.call(get, path, "", nil), 200, want...) })
	}
}
