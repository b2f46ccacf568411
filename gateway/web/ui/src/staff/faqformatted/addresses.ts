// SPDX-License-Identifier: Apache-2.0

// Links whose words show their own web address, email address or phone number, however it is spelled.
// gateway/format/markdown/text_link.go recognises the same links in an FAQ that is sent as text.

import { toURL } from "../faqaddress";
import { decode, keepDialCodes, keepMailQuery, keepWebPrefix, type ShownAddress } from "./hiddenparts";

/** The attributes of a link's mark. */
export interface Link {
  readonly href: string; // "" while its words are no valid address
  readonly address: ShownAddress | null; // editing it changes href
  readonly isAddress: boolean; // the link's words are nothing but its address
}

const minPhoneDigits = 6; // from this length, the end of a number is taken for its local form
const phoneNumber = /\+?\(?\p{Nd}(?:[\s().\u2010-\u2015-]{0,3}\p{Nd})*/gu;
const finalPunctuation = /[\s.,;:!?]*$/;

const isPhone = (href: string): boolean => /^tel:/i.test(href);
const kindOf = (href: string): string => /^(tel|mailto):/i.exec(href)?.[0].toLowerCase() ?? "web";

/** Returns the URL for an address in a link's words. Web pages write phone numbers with typographic dashes. */
const urlOf = (text: string): string => toURL(text.replace(/(?<=\d ?)[\u2010-\u2015](?= ?\d)/g, "-"));

/** Returns the digits of a phone number in ASCII, without a trunk prefix. */
function significantDigits(number: string): string {
  const digits = number.replace("(0)", "").match(/\p{Nd}/gu) ?? [];
  return digits
    .map((digit: string): number => digit.charCodeAt(0) % 16)
    .join("")
    .replace(/^0+/, "");
}

/** Removes what differs between the spellings of a web or email address. */
function bare(address: string): string {
  return decode(address)
    .toLowerCase()
    .replace(/^(https?:\/\/|mailto:)?(www\.)?|\/$/g, "");
}

function namesTarget(text: string, href: string): boolean {
  if (!isPhone(href)) {
    const url = urlOf(text);
    const spellings = [href, href.replace(/#.*/, ""), href.replace(/[?#].*/, "")];
    return url !== "" && spellings.map(bare).includes(bare(url));
  }

  const shown = significantDigits(text);
  const dialled = significantDigits(decode(href).replace(/[;,].*/, ""));
  const [shorter, longer] = shown.length < dialled.length ? [shown, dialled] : [dialled, shown];
  return shown !== "" && (shown === dialled || (shorter.length >= minPhoneDigits && longer.endsWith(shorter)));
}

/** Returns the parts of a link's words that could be an address of the same kind as href. */
function candidates(text: string, href: string): string[] {
  if (isPhone(href)) return text.match(phoneNumber) ?? [];
  return text.split(/\s+/).map((word: string): string => word.replace(/^[(<"“]+|[.,;:!?)>"”]+$/g, ""));
}

/** Returns the address that a link's words show, if it is the link's own. */
function shownAddress(words: string, href: string): ShownAddress | undefined {
  const whole = isPhone(href) && !/^tel:/i.test(words) ? [] : [words.trim()];
  const text = [...whole, ...candidates(words, href)].find((part: string): boolean => namesTarget(part, href));
  return text === undefined ? undefined : { text, href };
}

export function newLink(words: string, href: string): Link {
  const address = shownAddress(words, href) ?? null;
  return { href, address, isAddress: address?.text === words.trim() };
}

/** Returns the URL for the words that replace a link's address, or "" if they are no address. */
function correctedURL(words: string, address: ShownAddress): string {
  const url = urlOf(words);
  const kind = kindOf(url);
  if (url === "" || kind !== kindOf(address.href)) return url;
  if (kind === "tel:") return keepDialCodes(url, address);
  return kind === "mailto:" ? keepMailQuery(url, address) : keepWebPrefix(url, address, words);
}

/** Returns the target of a link that has other words beside its address. It stays unless they show another. */
function targetWithin(words: string, address: ShownAddress): string {
  const parts = candidates(words, address.href);
  if (parts.includes(address.text)) return address.href;

  const urls = parts.map((part: string): string => correctedURL(part, address));
  return urls.find((url: string): boolean => url !== "" && kindOf(url) === kindOf(address.href)) ?? address.href;
}

/**
 * Returns where a link with these words leads, or "" for nowhere, and how many characters at their end are no
 * part of it. before and after are the text next to it.
 */
export function retarget(link: Link, words: string, before: string, after: string): { href: string; unlinked: number } {
  const { address, isAddress } = link;
  if (!address) return { href: link.href, unlinked: 0 };
  if (!isAddress) return { href: targetWithin(words, address), unlinked: 0 };
  if (words.trim() === address.text) return { href: address.href, unlinked: 0 };

  // A sentence's punctuation is no part of an address, and a part of a phone number would dial another.
  const end = words.search(finalPunctuation);
  const url = correctedURL(words.slice(0, end), address);
  const isPartial = isPhone(url) && (/\p{Nd}[ ().-]{0,2}$/u.test(before) || /^[ ().-]{0,2}\p{Nd}/u.test(after));
  return { href: isPartial ? "" : url, unlinked: words.length - end };
}
