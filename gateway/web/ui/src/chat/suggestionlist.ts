// SPDX-License-Identifier: Apache-2.0

import { make } from "../shared/dom";
import { KeyedList } from "../shared/keyedlist";
import { faqDisclosure } from "./faqanswer";
import type { FAQHit } from "./wire";

/** The suggested FAQs of the chat and of the question form. An answer stays open while it is suggested. */
export class SuggestionList {
  hits: FAQHit[] = [];
  private readonly items: KeyedList<FAQHit>;

  /**
   * @param decorate adds the page's own parts to a new item.
   * @param reveal scrolls to an item whose answer has opened.
   */
  constructor(
    list: HTMLElement,
    decorate: (item: HTMLElement, hit: FAQHit) => void,
    reveal?: (item: HTMLElement) => void,
  ) {
    const newItem = (hit: FAQHit): HTMLElement => {
      const item = make("li");
      item.append(faqDisclosure(hit, (): void => reveal?.(item)));
      decorate(item, hit);
      return item;
    };
    this.items = new KeyedList(
      list,
      (hit: FAQHit): string => hit.slug,
      newItem,
      (): void => undefined,
    );
  }

  /** Shows new results. The item that has the focus stays, even if it is not among them. */
  show(hits: FAQHit[]): void {
    const focused = this.hits.find((hit) => this.items.get(hit.slug)?.contains(document.activeElement));
    const dropped = focused && !hits.some((hit) => hit.slug === focused.slug);
    this.replace(dropped ? [...hits, focused] : hits);
  }

  /** Shows exactly these FAQs. The caller looks after the focus. */
  replace(hits: FAQHit[]): void {
    this.hits = hits;
    this.items.show(hits);
  }
}
