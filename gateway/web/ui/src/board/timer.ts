// SPDX-License-Identifier: Apache-2.0

// The line below a chat's messages that shows what is left of a promised wait, or how long the patron has been idle.

import { $, button, make } from "../shared/dom";
import { showTurn } from "./turn";
import type { Command, Head, Line } from "./wire";

interface Timer {
  before: string;
  after: string;
  waits: number;
  promised: number;
  commands: Command[];
}

function timerOf(h: Head, lines: Line[]): Timer | null {
  if (h.promised && !h.ended) {
    const commands = [
      { name: "wait", label: "Give a wait time" },
      { name: "endwait", label: "End the wait time" },
    ];
    return { before: "Promised answer: ", after: "", waits: 0, promised: h.promised, commands };
  }
  if (!h.idle) return null;

  const waits = lines.findLast((l: Line): boolean => l.from !== "system" && !l.note)?.at ?? h.claimed;
  const after = ". The chat will close automatically if the patron doesn’t reply.";
  const commands = [{ name: "still", label: "Ask if they’re still there" }];
  return { before: "Idle for ", after, waits, promised: 0, commands };
}

/** Draws the line for a chat's state, or hides it. */
export function drawTimer(h: Head | null, lines: Line[], run: (command: string) => void): void {
  const box = $("pane-timer");
  const timer = h && timerOf(h, lines);
  const allowed = new Set(h?.commands.map((c: Command): string => c.name));
  const offered = timer?.commands.filter((c: Command): boolean => allowed.has(c.name)) ?? [];
  const key = JSON.stringify([timer, offered]);
  if (box.dataset.key === key) return; // redrawing would lose the focus

  box.dataset.key = key;
  box.hidden = !timer;
  if (!timer) return;

  const time = make("b");
  showTurn(time, timer);
  const text = make("small");
  text.append(timer.before, time, timer.after);
  box.replaceChildren(text);
  for (const { name, label } of offered) box.append(button("button small", label, (): void => run(name)));
}
