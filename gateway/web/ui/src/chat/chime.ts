// SPDX-License-Identifier: Apache-2.0

import { playTone } from "../shared/tone";

/** Chime is a soft sound. Browsers let it out only after a touch or a key press on the page. */
export class Chime {
  private audio: AudioContext | null = null;

  /** Allows the sound. To be called in a gesture. */
  unlock(): void {
    try {
      this.audio ??= new AudioContext();
      if (this.audio.state !== "running") void this.audio.resume();
    } catch {
      // The browser has no sound for the page.
    }
  }

  /** Plays it, and reports whether it can be heard. */
  play(): boolean {
    if (this.audio?.state !== "running") return false;
    playTone(this.audio, 660, 0, 0.15, 0.08);
    playTone(this.audio, 880, 0.12, 0.25, 0.08);
    return true;
  }
}
