// SPDX-License-Identifier: Apache-2.0

import type { Proposal } from "../shared/answers";
import { button, make } from "../shared/dom";

/** Returns the list item for an answer to another patron. Choosing it shows the whole text, with a button to insert it. */
export function earlierAnswerItem(proposal: Proposal, insert: () => void): HTMLLIElement {
  const summary = make("summary", "choice");
  summary.append(
    make("bdi", "", proposal.title),
    " ",
    make("small", "badge warm", "Written to another patron"),
    " ",
    make("small", "", proposal.from),
  );

  const text = make("blockquote", "", proposal.text);
  text.dir = "auto";

  const source = make("a", "", "Open the conversation");
  source.href = proposal.url;
  source.target = "_blank";
  source.rel = "noopener";

  const use = button("button small", "Insert this answer", (e: MouseEvent): void => {
    if (e.detail < 2) insert(); // a double click was aimed at the summary
  });
  const actions = make("p", "row wrap");
  actions.append(use, make("small", "", "Remove their details before you send it."), source);

  const details = make("details", "earlier-answer");
  details.append(summary, text, actions);
  details.addEventListener("toggle", (): void => {
    if (!details.open) return;
    summary.focus();
    details.scrollIntoView({ block: "nearest" });
  });

  const item = make("li");
  item.append(details);
  return item;
}
