// SPDX-License-Identifier: Apache-2.0

// The pages of a department and its periods: copying opening hours, scrolling the calendar of hours,
// and confirming a shorter retention period.

import { $ } from "../shared/dom";

const form = $<HTMLFormElement>("department-form");

/** Copies Monday's hours to Tuesday through Friday. */
function copyMonday(): void {
  const [monday, ...rest] = form.querySelectorAll<HTMLTableRowElement>(".hours tbody tr");
  if (!monday) return;

  // Copy whole cells, because days can differ in their number of time ranges.
  rest.slice(0, 4).forEach((row, i) => {
    const day = row.cells[0]?.textContent ?? "";
    for (const cell of row.querySelectorAll("td")) cell.remove();
    for (const cell of monday.querySelectorAll("td")) row.append(cell.cloneNode(true));

    for (const input of row.querySelectorAll("input")) {
      const label = input.getAttribute("aria-label") ?? "";
      input.setAttribute("aria-label", label.replace("Monday", day));
      input.name = input.name.replace("1", String(i + 2));
    }
  });

  $("copied-hours").textContent = "Copied to Tuesday–Friday.";
  form.dispatchEvent(new Event("input"));
}

/** Scrolls the calendar of hours, but not the page, to the week of a day given as YYYY-MM-DD. */
function scrollCalendarTo(day: string): void {
  const calendar: HTMLElement | null = form.querySelector(".holidays-calendar");
  const weeks: HTMLElement[] = [...form.querySelectorAll<HTMLElement>("[data-sunday]")];
  const week: HTMLElement | undefined = weeks.find((row) => (row.dataset.sunday ?? "") >= day);
  if (calendar && week && weeks[0]) calendar.scrollTop = week.offsetTop - weeks[0].offsetTop;
}

/** Makes the Save button ask for confirmation while the retention period is shorter than the stored one. */
function guardRetention(): void {
  const field: HTMLInputElement = $<HTMLInputElement>("retention");
  const stored: number = Number(field.dataset.stored);
  const days: number = Number(Number(field.value) === 0 ? field.placeholder : field.value);
  const question: string =
    `Shorten the retention period from ${stored} to ${days} ${days === 1 ? "day" : "days"}? ` +
    "Patrons’ names and email addresses in older chats and tickets will be masked. This can’t be undone.";

  const save: Element | null = form.querySelector('[type="submit"]');
  if (days < stored) save?.setAttribute("data-sure", question);
  else save?.removeAttribute("data-sure");
}

// Enter in a field clicks Save too.
if (document.getElementById("retention")) form.addEventListener("click", guardRetention);
document.getElementById("copy-hours")?.addEventListener("click", copyMonday);

const requestedDay: string | null = new URLSearchParams(location.search).get("day");
if (requestedDay) scrollCalendarTo(requestedDay);
