// SPDX-License-Identifier: Apache-2.0

/** In browsers without field-sizing, keeps a field's --content-height at the height that its text needs. */
export function trackContentHeight(field: HTMLTextAreaElement): void {
  if (CSS.supports("field-sizing", "content")) return;

  const measure = (): void => {
    const overflow = (): number => field.scrollHeight - field.clientHeight;
    if (overflow() <= 0) field.style.removeProperty("--content-height");
    if (overflow() > 0) field.style.setProperty("--content-height", `${field.offsetHeight + overflow()}px`);
  };

  field.addEventListener("input", measure);
  field.addEventListener("focus", measure);
  new IntersectionObserver(measure).observe(field); // a hidden box may hold a draft
}
