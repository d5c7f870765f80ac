// Preact and htm. Whatever stands in a template's ${} becomes text, never markup.
import htm from './htm/htm.module.js';
import { createContext, h, render } from './preact/preact.js';

export { createContext, render };
export { useContext, useEffect, useId, useLayoutEffect, useRef, useState } from './preact/hooks.js';
export const html = htm.bind(h);

/** What /session has answered, and `tell`, which shows a short message. */
export const Session = createContext();
