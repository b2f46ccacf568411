// SPDX-License-Identifier: Apache-2.0

/**
 * Fetches a page, or posts a form to it. The status is 0 if there was no response.
 * It uses XMLHttpRequest because Trusted Types forbid DOMParser.
 */
export function requestPage(url: string, form?: FormData, headers: Record<string, string> = {}): Promise<{ status: number; page: Document | null }> {
  return new Promise((done) => {
    const q = new XMLHttpRequest();
    q.open(form ? "POST" : "GET", url);
    for (const [name, value] of Object.entries(headers)) q.setRequestHeader(name, value);
    q.responseType = "document";
    q.onload = () => done({ status: q.status, page: q.responseXML });
    q.onerror = () => done({ status: 0, page: null });
    q.send(form);
  });
}

/** Like requestPage, but resolves to null on failure, which includes an error page. */
export async function readPage(url: string, form?: FormData, headers: Record<string, string> = {}): Promise<Document | null> {
  const { status, page } = await requestPage(url, form, headers);
  return status === 200 ? page : null;
}
