// SPDX-License-Identifier: Apache-2.0

/**
 * Fetches a page, or posts a form to it. Resolves to null on failure, which includes an error page unless anyStatus is set.
 * It uses XMLHttpRequest because Trusted Types forbid DOMParser.
 */
export function readPage(url: string, form?: FormData, headers: Record<string, string> = {}, anyStatus = false): Promise<Document | null> {
  return new Promise((done) => {
    const q = new XMLHttpRequest();
    q.open(form ? "POST" : "GET", url);
    for (const [name, value] of Object.entries(headers)) q.setRequestHeader(name, value);
    q.responseType = "document";
    q.onload = () => done(anyStatus || q.status === 200 ? q.responseXML : null);
    q.onerror = () => done(null);
    q.send(form);
  });
}
