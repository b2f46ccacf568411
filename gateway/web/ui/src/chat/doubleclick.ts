// SPDX-License-Identifier: Apache-2.0

/**
 * Ignores the rest of a double click that began outside the frame. The panel opens in the launcher's
 * place, so the second click would land on Start chat or Send.
 */
export function ignoreLauncherDoubleClick(): void {
  let beganHere = false;
  const ignore = (event: MouseEvent): void => {
    beganHere ||= event.detail === 1;
    if (event.detail < 2 || beganHere) return;

    event.preventDefault();
    event.stopPropagation();
  };

  addEventListener("mousedown", ignore, true);
  addEventListener("click", ignore, true);
  addEventListener("blur", (): void => {
    beganHere = false;
  });
}
