// SPDX-License-Identifier: Apache-2.0

// A link's words can leave out parts of its target, such as a country code or "www.". A corrected address keeps
// those that still belong to it. Each function takes the URL for the corrected words, and the link as it was.

/** A link's address as its words spelled it before any edit, and where that led. */
export interface ShownAddress {
  readonly text: string;
  readonly href: string;
}

const dialPrefix = /^\+?0*/;
const countryCode = /^(\+|00)\d{1,3}$/;
const webAddress = /^(https?:\/\/)?(www\.)?([^/?#]*)(.*)$/is;

/** Returns a phone number's plus sign and digits in ASCII, without an extension or an optional trunk prefix. */
function dialString(number: string): string {
  return number
    .replace(/[;,].*|\(0\)/g, "")
    .replace(/[^+\p{Nd}]/gu, "")
    .replace(/\p{Nd}/gu, (digit: string): string => String(digit.charCodeAt(0) % 16));
}

export function decode(address: string): string {
  try {
    return decodeURIComponent(address);
  } catch {
    return address;
  }
}

/** Keeps the country and area code, unless the corrected number may have its own. */
export function keepDialCodes(url: string, { text, href }: ShownAddress): string {
  const target = dialString(decode(href));
  const shown = dialString(text);
  const typed = dialString(url);
  const trunk = shown.startsWith("0") ? "0" : "";
  const isLocal = [shown, typed].every((number: string): boolean => dialPrefix.exec(number)?.[0] === trunk);
  if (!isLocal || !target.endsWith(shown.slice(trunk.length))) return url;

  // After a trunk prefix comes a whole national number. Without one, further digits may be an area code.
  const codes = target.slice(0, target.length - shown.length + trunk.length);
  const fits = typed.length === shown.length || (trunk !== "" && countryCode.test(codes));
  const extension = /[;,].*/.exec(url)?.[0] ?? "";
  return fits ? `tel:${codes}${typed.slice(trunk.length)}${extension}` : url;
}

/** Keeps the subject and body. Further recipients go, because the words do not name them. */
export function keepMailQuery(url: string, { text, href }: ShownAddress): string {
  if (text.includes("?") || url.includes("?")) return url;

  const fields = /\?(.*)/s.exec(href)?.[1]?.split("&") ?? [];
  const query = fields.filter((field: string): boolean => !/^(to|cc|bcc)=/i.test(field)).join("&");
  return query === "" ? url : `${url}?${query}`;
}

/** Keeps the scheme and "www." while the host is the same. Another host may have neither. */
export function keepWebPrefix(url: string, { text, href }: ShownAddress, words: string): string {
  const [, scheme, www = "", host] = webAddress.exec(href) ?? [];
  const [, typedScheme, typedWWW, typedHost, rest] = webAddress.exec(url) ?? [];
  if (!scheme || host?.toLowerCase() !== typedHost?.toLowerCase()) return url;

  const hiddenWWW = webAddress.exec(text)?.[2] ? "" : www;
  return `${/^\W*https?:\/\//i.test(words) ? typedScheme : scheme}${typedWWW ?? hiddenWWW}${typedHost}${rest}`;
}
