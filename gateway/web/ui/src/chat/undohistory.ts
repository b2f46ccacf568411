// SPDX-License-Identifier: Apache-2.0

/**
 * Clears the undo history, from which the next person at this computer could restore what was typed.
 * The focused field loses the focus.
 */
export function clearUndoHistory(): void {
  // Chromium drops the history of a field that is removed.
  for (const field of document.querySelectorAll("input, textarea")) field.replaceWith(field);

  // WebKit drops all history when a frame is unloaded.
  document.body.appendChild(document.createElement("iframe")).remove();
}
