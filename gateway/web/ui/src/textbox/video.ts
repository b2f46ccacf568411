// SPDX-License-Identifier: Apache-2.0

// Links for pasted videos and other embedded pages. A reply is sent as it is written, so this repeats the
// rules for YouTube with which gateway/format/markdown/video.go renders an FAQ.

export const embeds = "iframe, video, audio, embed";

const youTube = "https://www.youtube.com";
const playerURL =
  /^https?:\/\/(?:www\.|m\.)?youtube(?:-nocookie)?\.com\/embed(?:\/([\w-]*))?\/?(?:\?([^#]*))?(?:#(.*))?$/i;
const videoPage =
  /^https?:\/\/(?:www\.|m\.|player\.)?(?:youtube(?:-nocookie)?\.com|youtu\.be|vimeo\.com)\/(?:watch|embed|shorts|video|[\w-]{11}(?:\?|$)|\d+)/i;

const urlWith = (before: string, value: string | null, after: string = ""): string =>
  value ? before + encodeURIComponent(value) + after : "";

/** Returns the page of the channel or search that a player's list parameter names, or "" for a playlist. */
function channelURL(query: URLSearchParams): string {
  const list = query.get("list") ?? "";
  const kind = query.get("listType");
  if (kind === "search") return urlWith(`${youTube}/results?search_query=`, list);
  if (/^UC[\w-]{22}$/.test(list)) return `${youTube}/channel/${list}`;
  if (list.startsWith("@")) return urlWith(`${youTube}/@`, list.slice(1));
  return kind === "user_uploads" ? urlWith(`${youTube}/user/`, list) : "";
}

/** Returns the page of what YouTube's player shows, or "" for any other URL. */
function watchURL(player: string): string {
  const match = playerURL.exec(player);
  if (!match) return "";

  const [, id = "", search, fragment] = match;
  const query = new URLSearchParams(search);
  const channel = channelURL(query);
  const playlist = channel ? null : query.get("list");
  if (id === "" || id === "videoseries") return channel || urlWith(`${youTube}/playlist?list=`, playlist);
  if (id === "live_stream") return urlWith(`${youTube}/channel/`, query.get("channel"), "/live");

  const start = query.get("start") || query.get("t") || new URLSearchParams(fragment).get("t");
  return `${youTube}/watch?v=${id}${urlWith("&list=", playlist)}${urlWith("&t=", start)}`;
}

/** Returns the link for one of the embeds, or null if it has no web address. */
export function embedLink(embed: Element): { url: string; title: string } | null {
  const source = [embed, ...embed.querySelectorAll("source")]
    .flatMap((element: Element): (string | null)[] => [element.getAttribute("src"), element.getAttribute("data-src")])
    .map((value: string | null): string => (value ?? "").trim().replace(/^\/\//, "https://"))
    .find((value: string): boolean => /^https?:\/\//i.test(value));
  if (!source) return null;

  const url = watchURL(source) || source;
  const title = embed.getAttribute("title")?.trim() ?? "";
  return { url, title: title === "" || /^YouTube video player$/i.test(title) ? url : title };
}

/** Returns the URL of the video for which a linked picture stands, as in Word, or "". */
export function thumbnailTarget(link: Element, href: string): string {
  return link.querySelector("img") && videoPage.test(href) ? watchURL(href) || href : "";
}
