// Preact and htm. Whatever stands in a template's ${} becomes text, never markup.
import htm from './htm/htm.module.js';

export const { render, createContext } = window.preact;
export const { useContext, useEffect, useId, useLayoutEffect, useRef, useState } = window.preactHooks;
export const html = htm.bind(window.preact.h);

/** What /session has answered, and `tell`, which shows a short message. */
export const Session = createContext();
