// The parts of a chat that the first screen does not need. `loadTools` fetches them as one file.

export { Preview } from "./editor";
export { Player, Viewer } from "./lightbox";
export { Recorder, prepareVoice } from "./recorder";
