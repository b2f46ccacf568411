// SPDX-License-Identifier: Apache-2.0

/**
 * Ignores the second half of a double click on Claim, which lands on whatever has taken the button's
 * place. Call it before guardClicks, which would otherwise say that nothing happened.
 */
export function ignoreDoubleClaims(): void {
  let claimed: boolean = false;
  let ignoring: boolean = false;

  const recordClick = (event: MouseEvent): void => {
    claimed = (event.target as Element).closest(".lists .take, .ringing .main") !== null;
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
    ignoring = claimed && event.detail === 2;
    claimed = false;
    ignore(event);
  };

  addEventListener("pointerdown", reset, true);
  addEventListener("mousedown", press, true);
  addEventListener("pointerup", ignore, true);
  addEventListener("click", (event: MouseEvent) => event.detail === 2 && ignore(event), true);
  document.addEventListener("click", recordClick, true); // a click that guardClicks refuses does not get here
}
