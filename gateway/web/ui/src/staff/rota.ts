// SPDX-License-Identifier: Apache-2.0

// Says what a rota would mean while its form is filled in, before anything is kept.
// Without scripts the button "Preview" shows the same.

import { make } from "../shared/dom";
import { watchCalendar } from "./rotacalendar";

document.querySelectorAll<HTMLElement>(".calendar").forEach(watchCalendar);

interface Outlook {
  error: string;
  note: string;
  columns: string;
  warnings: string[] | null;
  now: string;
  days: { day: string; on: string[] | null }[] | null;
  gaps: string[] | null;
  firstDay?: string;
  firstWeek?: Outlook["days"];
}

function daysTable(list: Outlook["days"]): HTMLElement {
  const days = make("table", "list");
  for (const d of list ?? []) {
    const row = days.insertRow();
    const day = make("th", "", d.day);
    day.scope = "row";
    row.append(day);
    const on = row.insertCell();
    for (const text of d.on?.length ? d.on : ["no cover"]) on.append(make("div", "", text));
  }
  return days;
}

function shown(o: Outlook): HTMLElement[] {
  const out: HTMLElement[] = [make("h3", "", "If you save this")];
  if (o.note) out.push(make("p", "", o.note));
  if (o.columns) out.push(make("p", "", o.columns));
  if (o.warnings?.length) {
    const warnings = make("div", "remark warn");
    warnings.append(...o.warnings.map((text) => make("p", "", text)));
    out.push(warnings);
  }
  out.push(make("p", "", o.now), daysTable(o.days));
  if (o.gaps?.length) out.push(make("p", "remark warn", "Opening hours without cover: " + o.gaps.join(", ") + "."));
  if (o.firstWeek) out.push(make("h3", "", `First week, from ${o.firstDay}`), daysTable(o.firstWeek));
  return out;
}

for (const form of document.querySelectorAll<HTMLFormElement>("form[data-outlook]")) {
  const box = form.querySelector(".outlook");
  let asked = 0;
  let pause = 0;
  const look = async (): Promise<void> => {
    const turn = ++asked;
    let outlook: Outlook | null = null;
    if (form.matches(":valid")) {
      const request = { method: "POST", body: new FormData(form), headers: { Accept: "application/json" } };
      const got = await fetch(form.dataset["outlook"] ?? "", request).catch(() => null);
      if (got?.ok) outlook = (await got.json()) as Outlook;
    }
    if (turn === asked) box?.replaceChildren(...(outlook && !outlook.error ? shown(outlook) : []));
  };
  form.addEventListener("input", () => {
    clearTimeout(pause);
    pause = window.setTimeout(() => void look(), 300);
  });
}
