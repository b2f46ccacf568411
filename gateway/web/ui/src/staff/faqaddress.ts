// SPDX-License-Identifier: Apache-2.0

/** Returns the URL for a typed web address, email address or phone number, or "" if it is only words. */
export function toURL(typed: string): string {
  // Right-to-left programs copy invisible direction marks, and Arabic keyboards have their own digits.
  const text = typed.replace(/[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g, "").trim();
  const number = text.replace(/[٠-٩۰-۹]/g, (digit: string): string => String(digit.charCodeAt(0) % 16));

  // Patrons cannot open an FAQ's staff page.
  if (text.startsWith(`${location.origin}/faq`)) return text.slice(location.origin.length).replace(/^\/faqs/, "/faq");
  if (/^(https?:\/\/|mailto:|tel:)\S|^\/[^/\s]/i.test(text)) return text;
  if (/^[^\s@/:]+@[^\s@/]+\.\p{L}{2,}$/u.test(text)) return `mailto:${text}`;
  if (/^\+?(?:[\s().-]*\d){6,}$/.test(number)) return `tel:${number.replace("(0)", "").replace(/[^+\d]/g, "")}`;
  if (/^([\p{L}\p{N}-]+\.)+\p{L}{2,}(:\d+)?([/?#].*)?$/u.test(text)) return `https://${text}`;
  return "";
}
