// SPDX-License-Identifier: Apache-2.0

const answerButtons: string = ".lists .take, .lists .not-now, .ringing button, #pane-do .main";

/**
 * Ignores the second half of a double click that claims or declines a chat. It lands on whatever has
 * taken the button's place. Call this before guardClicks, which would say that nothing happened.
 */
export function ignoreDoubleClaims(): void {
  let answered: boolean = false;
  let ignoring: boolean = false;

  const recordClick = (event: MouseEvent): void => {
    answered = (event.target as Element).closest(answerButtons) !== null;
  };
  const reset = (): void => {
    ignoring = false;
  };
  const ignore = (event: MouseEvent): void => {
    if (!ignoring) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  const press = (event: MouseEvent): void => {
    ignoring = answered && event.detail === 2;
    answered = false;
    ignore(event);
  };

  addEventListener("pointerdown", reset, true);
  addEventListener("mousedown", press, true);
  addEventListener("pointerup", ignore, true);
  addEventListener("click", (event: MouseEvent) => event.detail === 2 && ignore(event), true);
  document.addEventListener("click", recordClick, true); // a click that guardClicks refuses does not get here
}
